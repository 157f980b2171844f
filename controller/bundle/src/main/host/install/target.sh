# shellcheck shell=bash
# Root's steps of `understudy cluster apply` on one host, around its bundle's install.sh. The class Target appends one call to this text.

# has_package FILE: whether that package is installed. Two builds of a snapshot have one version, so standard input has its checksums.
# A host needs no runtime of another architecture.
has_package() {
  local file=$1 name=${1%%_*} shown
  [[ $file != *_*_* || $file == *_all.deb || $file == *_"$(dpkg --print-architecture)".deb ]] || return 0
  # shellcheck disable=SC2016 # These are dpkg's variables.
  shown=$(dpkg-query -W -f '${db:Status-Status} ${Package}_${Version}_${Architecture}.deb' "$name")
  [ "$shown" = "installed $file" ] && cmp -s - "/var/lib/dpkg/info/$name.md5sums"
}

# receive FILE BYTES: from standard input.
receive() { mkdir -p "${1%/*}" && cat >"$1" && [ "$(stat -c %s "$1")" = "$2" ]; }
receive_secret() { umask 077 && receive "$@"; } # FILE BYTES

# print_secret NAME: "sealed" or "plain", and its value in Base64.
print_secret() {
  local file=/etc/understudy/credentials/$1
  set -o pipefail
  if [ -s "$file.cred" ]; then
    printf 'sealed ' && systemd-creds decrypt --name="$1" "$file.cred" - | base64 -w0
  else
    [ -s "$file" ] && printf 'plain ' && base64 -w0 "$file"
  fi 2>/dev/null
}

# use_offered_supervisor LARGE: nodes compare their projects before any has this version's packages. The folder may forbid programs.
use_offered_supervisor() {
  local home=$1/supervisor/opt/understudy deb
  for deb in "$1"/debs/understudy-{node,runtime}_*.deb; do
    [[ -e $deb && ! -e $1/supervisor/whole && $(dpkg-deb -f "$deb" Architecture) =~ ^(all|$(dpkg --print-architecture))$ ]] || continue
    dpkg-deb --extract "$deb" "$1/supervisor" || return 0
  done
  [ -d "$home/node" ] && : >"$1/supervisor/whole" || return 0
  [ -d "$home/runtime" ] || ln -s /opt/understudy/runtime "$home/runtime"
  if [ -x "$home/node/bin/understudy-supervisor" ]; then export UNDERSTUDY_HOME=$home; fi
}

refuse_foreign_tunnels() { # BUNDLE
  local new old
  for new in "$1"/files/etc/wireguard/*; do
    old=/etc/wireguard/${new##*/}
    [ ! -e "$old" ] || cmp -s "$old" "$new" || { echo "$old exists and is not from this cluster; move it away"; exit 1; }
  done
}
# run_install PRIVATE LARGE HOST OPERATOR FIREWALL OPTION...: with what was sent to those two folders. It removes the secrets afterwards.
run_install() {
  local bundle=$1/$3 large=$2 operator=$4 firewall=$5 options=(--codes) file
  SECRETS=$1/.secrets
  trap 'rm -rf "$SECRETS"' EXIT
  [ -z "$firewall" ] || options+=(--firewall "$firewall")
  # A host keeps its own name at the first installation.
  if [ ! -e /etc/understudy/host.json ]; then
    refuse_foreign_tunnels "$bundle"
    options+=(--adopt)
  fi
  if [[ -n $operator && -n ${SUDO_USER:-} && ! -e /etc/understudy/operators/$operator ]] && ! id "$operator" >/dev/null 2>&1; then
    options+=(--user "$operator=$SUDO_USER")
  fi
  [ ! -d "$large/debs" ] || options+=(--debs "$large/debs")
  for file in "$large"/programs/*; do [ ! -e "$file" ] || options+=(--keep-programs --program "$file"); done
  for file in "$large"/named/*; do [ ! -e "$file" ] || options+=(--program "$file"); done
  [ ! -d "$SECRETS" ] || options+=(--secrets "$SECRETS")
  bash "$bundle/install.sh" "${options[@]}" "${@:6}"
}
