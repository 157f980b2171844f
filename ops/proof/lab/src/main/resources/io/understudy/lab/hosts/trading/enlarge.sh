#!/bin/sh
# enlarge.sh FILES MEGABYTES SERVICES: in the owner's checkout, adds random sources, a library of the trader's image, and idle services.
set -eu
sources=$(mktemp -d trader/part-XXXXXX)
chmod 755 "$sources"
for file in $(seq "$1"); do
  mkdir -p "$sources/$((file % 20))"
  head -c "$(shuf -i 500-6000 -n 1)" /dev/urandom | base64 >"$sources/$((file % 20))/$file.py"
done
# Half of it can be compressed.
head -c "$(($2 * 500000))" /dev/urandom | basenc --base16 >"$sources/library.so"
echo "COPY ${sources#trader/} /${sources#trader/}" >>trader/Dockerfile
touch trader/strategy
sed -i '/strategy/d' trader/Dockerfile
echo 'COPY strategy /' >>trader/Dockerfile
for service in $(seq "$3"); do
  worker="{restart: always, image: played, init: true, command: sleep infinity, volumes: [/usr:/usr:ro]}"
  sed -i "s|^volumes:\$|  worker$service: $worker\n&|" compose.yaml
done
git add --all
git -c user.name=owner -c user.email=owner@localhost commit --quiet --message larger
