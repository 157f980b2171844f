# shellcheck shell=bash
# Makes the fixtures of a release, for ops/lab. Sourced after java.sh and releases.sh, not run.

# make_fixtures COMMIT BUILD: needs namespaces of its own, without a network.
make_fixtures() {
  local archive=$FIXTURES/$1.tar.gz build=$2 folder
  folder=$(mktemp -d /tmp/understudy-fixture-XXXXXX)
  # shellcheck disable=SC2064 # the folder is known now
  trap "rm -rf $folder" EXIT
  mkdir "$folder/kept" "$folder/home" "$folder/keys"
  (run_lab fixtures.NodeFixtures "$build" "$folder/kept")
  (cd "$folder/home" && keep_cluster_file "$build/controller/bin/understudy" "$folder/kept")
  (cd "$folder/keys" && keep_authority "$build/controller/bin/understudy" "$folder/kept")
  tar -C "$folder/kept" --format=ustar --sort=name --hard-dereference --numeric-owner -c . | gzip -9n >"$archive"
  grep -qx "$1" "$FIXTURES/releases" || echo "$1" >>"$FIXTURES/releases"
  echo "Made $archive. Next: ./ops/test quick, and commit $FIXTURES"
}

# keep_cluster_file COMMAND-LINE FOLDER: plays a host, whose user has this folder as a home. Setup writes the cluster file, and refuses
# the empty program before it installs anything.
keep_cluster_file() {
  touch not-a-program {understudy,understudy-node,understudy-runtime}_0_all.deb
  { cat /etc/passwd && echo "anna:x:0:0::$PWD:/bin/sh"; } >passwd
  # shellcheck disable=SC2016 # the inner shell expands its own arguments
  SUDO_USER=anna unshare --mount --uts sh -ec '
    hostname alpha
    mount --bind passwd /etc/passwd
    mount -t tmpfs tmpfs /run
    mkdir -p /run/systemd/system
    exec "$0" setup --driver ib-gateway --mode live --second-factor push --address 198.51.100.1 --program not-a-program --yes
  ' "$1" </dev/null >setup.log 2>&1 || :
  grep -q 'not-a-program is not' setup.log || die "setup has not come as far as IBKR's program:"$'\n'"$(<setup.log)"
  cp understudy-cluster/cluster.yaml "$2/cluster.yaml"
}

# keep_authority COMMAND-LINE FOLDER: that cluster grows, loses an operator, and begins two rotations. The last bundle shows its keys.
keep_authority() {
  sed 's/^cluster: .*/cluster: only-for-tests/; /^operators:/a\  ben: {role: viewer, host: alpha}' "$2/cluster.yaml" >cluster.yaml
  {
    "$1" cluster render --out bundles
    "$1" cluster grow --standby beta=198.51.100.2 --witness gamma=198.51.100.3 --takeover manual
    "$1" cluster render --out bundles --change-voters
    openssl x509 -noout -serial -in bundles/alpha/files/etc/understudy/operators/ben/ben.crt >"$2/printed/revoked"
    "$1" cluster revoke operator ben --yes
    "$1" cluster rotate wireguard --yes
    "$1" cluster rotate certificates --authorities --yes
    "$1" cluster render --out bundles
  } </dev/null >/dev/null
  cp -a authority "$2/authority"
  cp cluster.yaml "$2/grown.yaml"
  mkdir "$2/bundle"
  cp -a bundles/alpha/files/etc/{wireguard,understudy/tls,understudy-zookeeper} "$2/bundle"
}
