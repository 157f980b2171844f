# shellcheck shell=bash
# For the story first-day: what a user finds on rented hosts, and what stands in for the internet. Sourced by world.sh, not run.

LOGIN=anna
DOWNLOADS_ADDRESS=198.51.100.101
# The key of the played IBKR is no secret; the broker opens it with this word.
KEYSTORE_PASSWORD=simulator

# play_ibkr PROGRAM: IBKR's website, and its download of the folder PROGRAM, under IBKR's own names and with TLS.
play_ibkr() {
  local played=$WORLD/played zip=clientportal.gw.zip
  mkdir -p "$played/www/portal"
  cd "$played" || return
  openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj '/CN=IBKR of the lab' -keyout key.pem -out certificate.pem \
    -addext subjectAltName=DNS:api.ibkr.com,DNS:download2.interactivebrokers.com,DNS:alerts.example.org,DNS:ping.example.org 2>/dev/null
  openssl pkcs12 -export -inkey key.pem -in certificate.pem -passout "pass:$KEYSTORE_PASSWORD" -out broker.p12
  "$JAVA_HOME/bin/keytool" -importcert -noprompt -file certificate.pem -storetype JKS -keystore cacerts -storepass changeit 2>/dev/null
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$zip" -C "$1" .
  { printf 'HTTP/1.0 200 OK\r\nContent-Type: application/zip\r\nContent-Length: %d\r\n\r\n' "$(stat -c %s "$zip")" && cat "$zip"; } >"www/portal/$zip"
  ip -n "$BROKER" addr add "$DOWNLOADS_ADDRESS/24" dev eth0
  setsid env --chdir=www nsenter --net="/run/netns/$BROKER" -- openssl s_server -quiet -HTTP -http_server_binmode -accept "$DOWNLOADS_ADDRESS:443" \
    -key ../key.pem -cert ../certificate.pem </dev/null >downloads.log 2>&1 &
  start_broker --tls "$played/broker.p12" --tls-port 443
}

# play_webhooks HOST NODE...: for the nodes, that host is the two services of docs/first-day.md. It writes each call to /srv/webhooks/calls.
play_webhooks() {
  local host=$1 node
  shift
  install -D -t "$(disk "$host")/srv/webhooks" "$WORLD"/played/{key,certificate}.pem
  cat >"$(disk "$host")/srv/webhooks/server.cjs" <<'SERVER'
const fs = require('node:fs');
require('node:https').createServer({ key: fs.readFileSync('key.pem'), cert: fs.readFileSync('certificate.pem') }, async (call, answer) => {
  const { status, commonLabels } = await require('node:stream/consumers').json(call);
  fs.appendFileSync('calls', `https://${call.headers.host}${call.url} ${commonLabels.alertname} ${status}\n`);
  answer.end();
}).listen(443);
SERVER
  on "$host" systemd-run --quiet --working-directory=/srv/webhooks --property=Restart=always node server.cjs
  for node in "$@"; do
    echo "$(public_address "$host") alerts.example.org ping.example.org" >>"$(disk "$node")/etc/hosts"
  done
}

# Prints the index of the packages in the mirror of the shared root.
index_mirror() {
  local deb
  for deb in "$WORLD"/root/srv/debian/*.deb; do
    dpkg-deb --field "$deb"
    printf 'Filename: ./%s\nSize: %d\nSHA256: %s\n\n' "${deb##*/}" "$(stat -c %s "$deb")" "$(sha256sum <"$deb" | cut -d' ' -f1)"
  done
}

# rent HOST PASSWORD: a user whose sudo asks for that password, ssh with keys alone, a mirror, and the way to the played IBKR.
rent() {
  local disk trusted=/opt/understudy/runtime/lib/security/cacerts
  disk=$(disk "$1")
  on "$1" useradd --create-home --shell /bin/bash --groups sudo "$LOGIN"
  echo "$LOGIN:$2" | on "$1" chpasswd
  echo 'PasswordAuthentication no' >"$disk/etc/ssh/sshd_config.d/keys-only.conf"
  on "$1" systemctl restart ssh
  rm -f "$disk"/etc/apt/sources.list.d/*
  echo 'deb [trusted=yes] file:/srv/debian ./' >"$disk/etc/apt/sources.list"
  index_mirror >"$disk/srv/debian/Packages"
  printf '%s api.ibkr.com\n%s download2.interactivebrokers.com\n' "$BROKER_ADDRESS" "$DOWNLOADS_ADDRESS" >>"$disk/etc/hosts"
  cp "$WORLD/played/certificate.pem" "$disk/usr/local/share/ca-certificates/ibkr.crt"
  on "$1" update-ca-certificates >/dev/null
  # Our Java has a list of authorities of its own.
  install -D -m 0644 "$WORLD/played/cacerts" "$disk$trusted"
  on "$1" dpkg-divert --quiet --local --no-rename --add "$trusted"
}

# admit_by_ssh FROM TO...: the user's key on the first host opens the others.
admit_by_ssh() {
  local from=$1 host
  shift
  on "$from" runuser --login "$LOGIN" -c "umask 077 && mkdir -p .ssh && { [ -e .ssh/id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519; }"
  for host in "$@"; do
    on "$host" runuser --login "$LOGIN" -c 'umask 077 && mkdir -p .ssh && cat >>.ssh/authorized_keys' <"$(disk "$from")/home/$LOGIN/.ssh/id_ed25519.pub"
  done
}

# rent_in_place_of HOST ADDRESS [PASSWORD]: a bare Debian with another host name and ssh key. The former machine, which has no power, is
# HOST-old from now on, and keeps its disk and its address.
rent_in_place_of() {
  local old=$1-old address
  address=$(public_address "$1")
  umount "$(disk "$1")"
  ip link del "v-$1"
  ip netns del "$1"
  mv "$WORLD/$1" "$WORLD/$old"
  sed -i "/^$1 /s/ $address / $2 /" "$WORLD/hosts"
  echo "$old stranger $address -" >>"$WORLD/hosts"
  connect "$old" "$address"
  mount_disk "$old"
  write_entrance "$old"
  connect "$1" "$2"
  make_disk "$1"
  sed -i "s/$1\$/new-$1/" "$(disk "$1")"/etc/{hostname,hosts}
  write_entrance "$1"
  boot "$1"
  wait_for_boot "$1"
  [ $# -lt 3 ] || rent "$1" "$3"
  on "$1" sh -c "hostname new-$1 && rm /etc/ssh/ssh_host_* && ssh-keygen -A >/dev/null && systemctl restart ssh"
}

# offer_packages HOST FOLDER [FROM]: in that folder of the user.
offer_packages() {
  install -D -m 0644 -t "$(disk "$1")/home/$LOGIN/$2" "${3:-$PACKAGES}"/*.deb
  on "$1" chown -R "$LOGIN:" "/home/$LOGIN/$2"
}

# offer_sources HOST: this checkout's current files to clone, and this machine's JDK, Maven and Maven repository to build it.
offer_sources() {
  local disk maven repository=${MAVEN_REPOSITORY:-$HOME/.m2/repository}
  disk=$(disk "$1")
  maven=$(readlink -f "$(command -v mvn)")
  [ -d "$repository" ] || die "there is no Maven repository in $repository; name it with MAVEN_REPOSITORY"
  git -c safe.directory='*' clone --quiet --bare --no-hardlinks "$LIBRARY/../.." "$disk/srv/understudy.git"
  (
    cd "$LIBRARY/../.." || exit
    export GIT_DIR=$disk/srv/understudy.git GIT_WORK_TREE=$PWD
    git add --all && git -c user.name=lab -c user.email=lab@localhost -c commit.gpgSign=false commit --quiet --allow-empty -m 'lab: the current files'
  )
  mkdir -p "$disk/usr/lib/jvm/jdk" "$disk/home/$LOGIN/.m2"
  # A link to nothing, such as Debian's to the JDK's sources, is left out.
  tar -C "$JAVA_HOME" --dereference --ignore-failed-read -cf - . | tar -C "$disk/usr/lib/jvm/jdk" -xf -
  cp -rL "${maven%/bin/mvn}" "$disk/opt/maven"
  ln -s /opt/maven/bin/mvn "$disk/usr/local/bin/mvn"
  cp -r "$repository" "$disk/srv/maven"
  chmod -R a+rX "$disk/srv/maven"
  echo '<settings><mirrors><mirror><id>lab</id><mirrorOf>*</mirrorOf><url>file:///srv/maven</url></mirror></mirrors></settings>' \
    >"$disk/home/$LOGIN/.m2/settings.xml"
  on "$1" chown -R "$LOGIN:" /srv/understudy.git "/home/$LOGIN/.m2"
}
