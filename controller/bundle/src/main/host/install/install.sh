#!/usr/bin/env bash
# Installs this bundle on its host, which runs Debian or Ubuntu. Run it as root.
# It can be run repeatedly and changes only what differs. All checks come before the first change.
#
#   ./install.sh [OPTION...]
#
#   --check               only reports what differs
#   --codes               for programs: begins each line that reports a fact with @, a fixed code and a tab
#   --debs DIR            folder of Understudy's packages (default: debs in the bundle or beside it)
#   --program FILE        IBKR's download (clientportal.gw.zip, or IB Gateway's installer); may be repeated. If the host has
#                         that program from another download, this one takes its place at the next --restart
#   --keep-programs       installs only those of --program that the host lacks
#   --secrets DIR         folder of the secrets, one file each, named like `live-password`; without it
#                         each is asked for. Secrets that the host already has are kept
#   --seal                encrypts the secrets for this host alone (systemd-creds)
#   --firewall WHICH      nftables, own-ports, ufw or none (default: that of cluster.yaml, else the previous choice, else nftables)
#   --user NAME=OSUSER    which user owns the files of operator NAME (default: OS user NAME if it exists, else root)
#   --restart             restarts understudyd if necessary; without it install.sh only reports that, because a restart may cost a login
#   --restart-zookeeper   restarts the ZooKeeper server if necessary, even if not all others are known to serve
#   --no-start            starts, reloads and applies nothing
#   --no-packages         installs no packages; they have to be installed already
#   --adopt               installs the bundle even if the host has another name, or a foreign WireGuard interface of the same name
#   --force               prefers or removes a tunnel even if not all peers were heard on the remaining one, changes the session timeout, and
#                         accepts the bundle of a foreign or outdated folder
#   --force-ssh           applies the firewall's rules even if they may close ssh's port
#   --force-subnet        installs the bundle even if the tunnel's subnet overlaps a network of this host
#
# Exit status
#   0   the host matches the bundle; pending restarts are listed
#   1   refused: a check failed, nothing was changed
#   2   the command line is wrong
#   3   with --check: the host differs from the bundle
#   4   a step failed; run it again, completed steps are kept
set -Eeuo pipefail

# shellcheck source-path=SCRIPTDIR source=host.sh
. "$(dirname "$0")/host.sh"
# shellcheck source-path=SCRIPTDIR source=tunnels.sh
. "$(dirname "$0")/tunnels.sh"
# shellcheck source-path=SCRIPTDIR source=ensemble.sh
. "$(dirname "$0")/ensemble.sh"
# shellcheck source-path=SCRIPTDIR source=origin.sh
. "$(dirname "$0")/origin.sh"
# shellcheck source-path=SCRIPTDIR source=programs.sh
. "$(dirname "$0")/programs.sh"
# shellcheck source-path=SCRIPTDIR source=secrets.sh
. "$(dirname "$0")/secrets.sh"
# shellcheck source-path=SCRIPTDIR source=monitoring.sh
. "$(dirname "$0")/monitoring.sh"
# shellcheck source-path=SCRIPTDIR source=engines.sh
. "$(dirname "$0")/engines.sh"

OWN_FIREWALL=/etc/understudy/own-firewall.sh
GATE=/etc/understudy/gate.nft
OLDEST=0.4.0 # The oldest version that this one runs beside.
PLACES='^(/etc/(understudy|understudy-zookeeper|wireguard|systemd/system|needrestart/conf\.d)|/var/lib/understudy-zookeeper)/.'

START=true PACKAGES=true ADOPT=false FORCE=false FORCE_SSH=false FORCE_SUBNET=false RESTART=false RESTART_ZOOKEEPER=false SEAL=false
DEBS='' SECRETS='' FIREWALL=''
declare -A OS_USERS=()
TARGETS=() MODES=() OWNERS=() FORMER=() SECRET_NAMES=() DAEMON_SECRETS=() ALERT_SECRETS=() CHANGED=()
DUE=() PROGRAMS=()

read_options() {
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) usage; exit 0 ;;
      --check) CHECK=true ;;
      --codes) CODES=true ;;
      --seal) SEAL=true ;;
      --keep-programs) KEEP_PROGRAMS=true ;;
      --restart) RESTART=true ;;
      --restart-zookeeper) RESTART_ZOOKEEPER=true ;;
      --no-start) START=false ;;
      --no-packages) PACKAGES=false ;;
      --adopt) ADOPT=true ;;
      --force) FORCE=true ;;
      --force-ssh) FORCE_SSH=true ;;
      --force-subnet) FORCE_SUBNET=true ;;
      --debs | --program | --secrets | --firewall | --user) [ $# -gt 1 ] || wrong "$1 needs a value"; read_value "$1" "$2"; shift ;;
      *) wrong "unknown option $1" ;;
    esac
    shift
  done
}
read_value() { # OPTION VALUE
  case $1 in
    --debs) [ -d "$2" ] || wrong "--debs: there is no folder $2"; DEBS=$2 ;;
    --program) [[ -f $2 && -r $2 ]] || wrong "--program: there is no file $2"; PROGRAMS+=("$(realpath -- "$2")") ;;
    --secrets) SECRETS=$2 ;; # Checked when the host lacks one.
    --firewall) [[ $2 =~ ^(nftables|own-ports|ufw|none)$ ]] || wrong "--firewall: $2 (expected: nftables, own-ports, ufw or none)"; FIREWALL=$2 ;;
    --user)
      [[ $2 =~ ^[^=/]+=[^=/]+$ ]] || wrong "--user: $2 (expected: NAME=OSUSER)"
      id "${2#*=}" >/dev/null 2>&1 || wrong "--user: there is no OS user ${2#*=}"
      OS_USERS[${2%%=*}]=${2#*=} ;;
  esac
}

# ---- What the bundle contains, and whether it fits this host. Nothing is changed here.

check_system() {
  local ID=unknown VERSION_ID=''
  check_root
  # shellcheck source=/dev/null
  [ ! -r /etc/os-release ] || . /etc/os-release
  command -v apt-get >/dev/null || fail "this system, $ID $VERSION_ID, has no apt-get; use Debian or Ubuntu, or see docs/install/containers.md"
  ! installed systemd || dpkg --compare-versions "$(version_of systemd)" ge 247 || fail "systemd is older than 247, and cannot pass secrets to a service; upgrade this system"
  [ "$ID" != ubuntu ] || installed chromium || ! grep -qs '"debian-package" : "chromium' "$BUNDLE/files$INSTALLED" ||
    fail "this node needs Chromium, which Ubuntu has only as a snap that cannot run in a service; use Debian, or a driver without Chromium"
  [[ "$ID $VERSION_ID" == 'debian 1'[23] ]] || advise note "Understudy is untested on ${ID^} $VERSION_ID"
  $CHECK || ! $START || [ -d /run/systemd/system ] || fail "systemd does not run here; boot the host, or only install files with --no-start"
}

read_manifest() {
  local mode owner target rest file
  [[ -r $BUNDLE/manifest && -r $BUNDLE/host ]] || fail "$BUNDLE is incomplete, its manifest is missing; copy the whole folder again"
  while read -r mode owner target rest; do
    [[ $mode =~ ^0[0-7]{3}$ && $owner =~ ^[a-z][a-z0-9_-]*:[a-z][a-z0-9_-]*$ && -z $rest && $target != *..* && $target =~ $PLACES ]] ||
      fail "manifest: '$mode $owner $target $rest' is not a valid line; render the bundle again with understudy cluster render"
    [[ -f $BUNDLE/files$target && ! -L $BUNDLE/files$target ]] || fail "the bundle is incomplete, files$target is missing; copy the whole folder again"
    MODES+=("$mode") OWNERS+=("$owner") TARGETS+=("$target")
  done <"$BUNDLE/manifest"
  among "$INSTALLED" "${TARGETS[@]}" || fail "the bundle's manifest does not name $INSTALLED; render it again with understudy cluster render"
  while read -r -d '' file; do
    among "${file#"$BUNDLE/files"}" "${TARGETS[@]}" || fail "${file#"$BUNDLE/"} is not in the bundle's manifest; copy the whole folder again, without other files in it"
  done < <(find "$BUNDLE/files" ! -type d -print0)
}

check_identity() {
  local host cluster here
  read -r host <"$BUNDLE/host"
  cluster=$(json_text "$BUNDLE/files$INSTALLED" cluster)
  here=$(cut -d. -f1 /proc/sys/kernel/hostname)
  if [ -e "$INSTALLED" ]; then
    here=$(installed_host)
    [ "$(installed_cluster)" = "$cluster" ] ||
      fail "this host belongs to the cluster '$(installed_cluster)', the bundle to '$cluster'; run the uninstall.sh of the previous bundle first"
    [ "$here" = "$host" ] || $ADOPT || fail "the bundle is for $host, this host is $here; use the bundle of $here, or make this host $host with --adopt"
    mapfile -t FORMER < <(json_targets "$INSTALLED")
  fi
  [ "$here" = "$host" ] || $ADOPT || fail "the bundle is for $host, this host is $here; run \`hostnamectl set-hostname $host\` if this is the right machine, or keep its name and add --adopt"
}

# ssh_ports: where ssh listens: according to systemd's socket, else to sshd's configuration (which needs sshd to have run), else to the kernel.
ssh_ports() {
  local ports
  ports=$({ systemctl is-active --quiet ssh.socket && systemctl show -p Listen --value ssh.socket; } 2>/dev/null | sed -n 's/^.*:\([0-9]*\) (Stream)$/\1/p' || true)
  [ -n "$ports" ] || ports=$({ sshd -T || true; } 2>/dev/null | awk '$1 == "port" { print $2 }')
  [ -n "$ports" ] || ports=$({ ss -Hlntp || true; } 2>/dev/null | awk '/"(sshd|dropbear)"/ { sub(/.*:/, "", $4); print $4 }')
  [ -z "$ports" ] || sort -u <<<"$ports"
}
# The rules allow ssh only on its usual port.
check_ssh() {
  local ports
  if [[ $FIREWALL =~ none|own-ports || ($FIREWALL == ufw && $(ufw status 2>&1) == 'Status: active'*) ]] || $FORCE_SSH; then return 0; fi
  mapfile -t ports < <(ssh_ports)
  if [ ${#ports[@]} -eq 0 ]; then
    ! command -v sshd >/dev/null ||
      fail "cannot find out on which port ssh listens, and the firewall allows only port 22; start ssh, or add --force-ssh if you reach this host in another way"
    return 0
  fi
  among 22 "${ports[@]}" ||
    fail "ssh listens on port ${ports[*]}, which the firewall would close; let ssh listen on 22 too, or choose the firewall own-ports"
}

own_firewall() { [ -e "$BUNDLE/files$OWN_FIREWALL" ] && command -v nft >/dev/null && bash "$BUNDLE/files$OWN_FIREWALL" "$@"; } # VERB ARGUMENT...
# Only a warning, because the rules are read, not tried. With ufw, the bundle's rules become part of the host's own.
tell_obstacles() {
  local sentence rule
  [ "$FIREWALL" != ufw ] || return 0
  while IFS=$'\t' read -r sentence rule; do
    advise warning "$sentence Add this rule to your own firewall, above its final refusal: $rule"
  done < <(own_firewall check "$BUNDLE/files/etc/understudy/firewall.nft" || true)
}

# Before the first rules: which programs others will no longer reach. What Docker publishes is forwarded, and stays open.
tell_closed_ports() {
  local ports
  if [ "$FIREWALL" != nftables ] || nft list set inet understudy own_firewall >/dev/null 2>&1; then return 0; fi
  if [[ $(own_firewall versions || true) == *ipv4* ]]; then
    advise note "this host has a firewall of its own. What that allows stays open, except for the ports of the cluster"
    return 0
  fi
  ! nft list table inet understudy >/dev/null 2>&1 || return 0
  ports=$({ ss -Hlntp || true; } 2>/dev/null | awk '!/docker-proxy/ && $4 !~ /^(127\.|\[::1\])/ { sub(/.*:/, "", $4); if ($4 != 22) print $4 }' | sort -un | xargs)
  [ -z "$ports" ] ||
    advise note "the firewall closes the TCP ports on which other programs listen here: $ports. To keep one open, write a rule like \
'tcp dport 443 accept' to /etc/understudy/firewall.d/own.nft, and run systemctl reload understudy-firewall"
}

# An interface that is not from an earlier bundle may be the only way to this host.
check_foreign_tunnels() {
  local target
  for target in "${TARGETS[@]}"; do
    if [[ $target == /etc/wireguard/* && -e $target ]] && ! among "$target" "${FORMER[@]}"; then
      cmp -s "$target" "$BUNDLE/files$target" || $ADOPT || fail "$target exists and is not from a bundle; move it away, or replace it with --adopt"
    fi
  done
}

# ---- Packages and users

kernel_lacks_wireguard() {
  local try=understudy-wg
  [ ! -e /sys/module/wireguard ] && command -v ip >/dev/null || return 1
  if ip link add dev "$try" type wireguard 2>/dev/null; then ip link del dev "$try"; return 1; fi
}
wanted_packages() {
  printf '%s\n' iproute2 iputils-ping wireguard-tools nftables
  [ "$FIREWALL" != ufw ] || echo ufw
  # What the gateways' drivers need.
  json_texts "$BUNDLE/files$INSTALLED" debian-package | sort -u
  if has_compose_engine; then echo rsync; fi
  if unpacks_program; then echo unzip; fi
  if has_monitoring; then printf '%s\n' prometheus prometheus-alertmanager; fi
  if has_disk_metrics; then echo prometheus-node-exporter; fi
  if ! $CHECK && kernel_lacks_wireguard; then echo wireguard-go; fi
}
missing_packages() {
  local package
  for package in $(wanted_packages); do installed "$package" || echo "$package"; done
}
own_packages() {
  echo understudy-runtime
  if grep -rqs /opt/understudy/node/ "$BUNDLE/files$UNITS"; then echo understudy-node; fi
  echo understudy
}
# deb_of PACKAGE: prints its file for this host's architecture or without one in its name, nothing when there is none.
deb_of() { find -L "$DEBS/" -maxdepth 1 -name "$1_*.deb" \( ! -name '*_*_*' -o -name '*_all.deb' -o -name "*_$(dpkg --print-architecture).deb" \); }
version_of() { dpkg-query -W -f '${Version}' "$1"; }
# same_package PACKAGE DEB: also compares its files, because two builds can have the same version.
same_package() {
  installed "$1" && [ "$(version_of "$1")" = "$(dpkg-deb -f "$2" Version)" ] && cmp -s <(dpkg-deb --info "$2" md5sums) "/var/lib/dpkg/info/$1.md5sums"
}
older() { installed "$1" && dpkg --compare-versions "$(dpkg-deb -f "$2" Version)" lt "$(version_of "$1")"; }

find_debs() {
  local folder
  for folder in "$BUNDLE/debs" "${BUNDLE%/*}/debs"; do
    if [ -z "$DEBS" ] && [ -d "$folder" ]; then DEBS=$folder; fi
  done
}
# A build before that release, OLDEST~TIME, counts as older.
too_old() { dpkg --compare-versions "$1" lt "$OLDEST"; } # VERSION
# Packages and bundle are upgraded one after the other, so either may be behind.
check_installed_version() {
  local unit=$UNITS/understudy-zookeeper.service remedy="upgrade the cluster to $OLDEST first, with the command line of that version"
  [ -e "$unit" ] || return 0
  if installed understudy-node && too_old "$(version_of understudy-node)"; then
    fail "this host has Understudy $(version_of understudy-node); $remedy" TooOld
  fi
  # No earlier bundle names a memory limit.
  grep -q UNDERSTUDY_MEMORY_MIB "$unit" || fail "this host has a bundle from before $OLDEST; $remedy" TooOld
}
# An earlier daemon would refuse this bundle's configuration at its next start, which may be a crash at night.
check_daemon_reads_bundle() {
  local deb='' version
  [ -e "$BUNDLE/files$UNITS/understudyd.service" ] || return 0
  [ -z "$DEBS" ] || ! $PACKAGES || deb=$(deb_of understudy-node)
  if [ -n "$deb" ] && ! older understudy-node "$deb"; then
    version=$(dpkg-deb -f "$deb" Version)
  elif installed understudy-node; then
    version=$(version_of understudy-node)
  else
    return 0
  fi
  ! too_old "$version" ||
    fail "the packages are older than the command line that has rendered this bundle; name those of its version with --debs"
}
# For the plan of an upgrade from a bundle whose agents restart what their owner stops.
tell_stops_stay() {
  local conf
  for conf in /etc/understudy/engine-*.conf; do
    if $CHECK && [ -e "$conf" ] && [ -e "$BUNDLE/files$conf" ] && ! grep -qx keeps_stopped=true "$conf"; then
      say StopsStay "note: what you stop now stays stopped, so a script that deploys with 'stop' needs 'up -d' or 'systemctl restart'"
      return
    fi
  done
}
# Without a runtime of their version, dpkg would leave the other packages unconfigured, and apt broken.
check_offer() { # PACKAGE DEB...
  [[ $(deb_of "$1") != *$'\n'* ]] || fail "$DEBS has several versions of $1; keep only one"
  [[ ! -e $2 || -n $(deb_of "$1") ]] || { installed "$1" && dpkg --compare-versions "$(version_of "$1")" ge "$(dpkg-deb -f "$2" Version)"; } ||
    fail "this host is $(dpkg --print-architecture), and was offered only ${2##*/}; put $1 for its architecture beside that file"
}
check_packages() {
  local package missing
  find_debs
  for package in $(own_packages); do
    [ -z "$DEBS" ] || ! $PACKAGES || check_offer "$package" "$DEBS/$package"_*.deb
    if $CHECK || installed "$package"; then continue; fi
    $PACKAGES || fail "the package $package is not installed; install it, or run without --no-packages"
    [[ -n $DEBS && -n $(deb_of "$package") ]] || fail "the package $package is not installed and not in ${DEBS:-a folder debs}; name the folder with Understudy's packages with --debs"
  done
  if ! $PACKAGES && ! $CHECK; then
    # The node runs without the VNC server, and the doctor warns of that.
    missing=$(missing_packages | sed /^x11vnc$/d | xargs)
    [ -z "$missing" ] || fail "Debian's packages $missing are not installed; run apt-get install $missing, or run without --no-packages"
  fi
}
install_from_debian() {
  export DEBIAN_FRONTEND=noninteractive
  working "apt-get is installing $*, which can take minutes"
  # Mirrors drop old versions, so lists that are some weeks old name files that are gone.
  quietly apt-get update -q || true
  quietly apt-get install -q -y --no-install-recommends "$@" ||
    fail "Debian's packages $* could not be installed, see above; check the network and /etc/apt, and run it again"
}
# unmet_dependencies DEB...: a line for each, except those among our own packages.
unmet_dependencies() {
  local deb clause name relation version
  for deb; do dpkg-deb -f "$deb" Depends; done | tr , '\n' | sed -E 's/^ +//; /^(understudy|$)/d' | sort -u | while read -r clause; do
    while read -r name relation version; do
      if installed "$name" && { [ -z "$relation" ] || dpkg --compare-versions "$(version_of "$name")" "$relation" "$version"; }; then continue 2; fi
    done < <(tr '|()' '\n  ' <<<"$clause")
    echo "$clause"
  done
}
# dpkg fetches no dependencies. A host that has them all needs no mirror.
provide_dependencies() { # DEB...
  local unmet
  unmet=$(unmet_dependencies "$@" | paste -sd,)
  [ -n "$unmet" ] || return 0
  working "apt-get is installing $unmet"
  quietly apt-get update -q || true
  DEBIAN_FRONTEND=noninteractive quietly apt-get satisfy -q -y --no-install-recommends --no-remove "$unmet" ||
    fail "Understudy's packages need $unmet, which could not be installed, see above; check the network and /etc/apt, or build the packages on this host's release"
}
install_own() { # DEB...
  provide_dependencies "$@"
  working "dpkg is installing Understudy and making its start-up caches, which can take a minute"
  UNDERSTUDY_UNITS=$BUNDLE/files$UNITS quietly dpkg -i "$@"
}
install_packages() {
  local package program deb missing debs=()
  $PACKAGES || return 0
  mapfile -t missing < <(missing_packages)
  [ ${#missing[@]} -eq 0 ] || CODE=Debian change "Debian's packages ${missing[*]}" install_from_debian "${missing[@]}"
  silence_debians_own "${missing[@]}"
  # Before ip was installed, it was unknown whether the kernel has WireGuard.
  mapfile -t missing < <($CHECK || missing_packages)
  [ ${#missing[@]} -eq 0 ] || CODE=Debian change "Debian's packages ${missing[*]}" install_from_debian "${missing[@]}"
  for package in $(own_packages); do
    deb=$([ -z "$DEBS" ] || deb_of "$package")
    if [ -z "$deb" ]; then
      installed "$package" || CODE=NoPackage change "package $package" false
    elif older "$package" "$deb"; then
      say Ahead "kept: package $package is newer than $deb"
    elif ! same_package "$package" "$deb"; then
      debs+=("$deb")
    fi
  done
  [ ${#debs[@]} -eq 0 ] || CODE="Packages ${debs[*]##*/}" change "packages $(printf '%s ' "${debs[@]##*/}")" install_own "${debs[@]}"
  # A witness that becomes a node has the packages, but lacks three caches. The programs also run without them.
  if ! $CHECK && [[ -e $INSTALLED && -e $BUNDLE/files$UNITS/understudyd.service && ! -e $UNITS/understudyd.service ]]; then
    for program in /opt/understudy/node/bin/{undertaker,understudyd,understudy-supervisor}; do
      "$program" --ensure-cache &>/dev/null || true
    done
  fi
}
make_users() {
  local owner user
  for owner in "${OWNERS[@]}"; do
    user=${owner%:*}
    getent passwd "$user" >/dev/null || change "user $user" useradd --system --user-group --home-dir "/var/lib/$user" --no-create-home --shell /usr/sbin/nologin "$user"
    if $CHECK && ! getent passwd "$user" >/dev/null; then return 0; fi
  done
}

# ---- Files

set_mode() { chown -h "$2" "$3" && chmod "$1" "$3"; } # MODE OWNER PATH, which lies in a folder of root's
ensure_folder() { # MODE OWNER PATH
  if [ ! -d "$3" ]; then
    change "folder $3" install -d -m "$1" -o "${2%:*}" -g "${2#*:}" "$3"
  elif [ "$(stat -c '0%a %U:%G' "$3")" != "$1 $2" ]; then
    change "mode and owner of $3: $1 $2" set_mode "$1" "$2" "$3"
  fi
}
ensure_folder_of() { # TARGET OWNER
  local folder=${1%/*}
  case $folder in
    /etc/systemd/system | /etc/wireguard) [ -d "$folder" ] || ensure_folder 0700 root:root "$folder" ;;
    /var/lib/understudy-zookeeper) ensure_folder 0700 understudy-zookeeper:understudy-zookeeper "$folder" ;;
    /etc/understudy/operators/*) ensure_folder 0755 root:root "${folder%/*}"; ensure_folder 0700 "$2" "$folder" ;;
    *) ensure_folder 0755 root:root "$folder" ;;
  esac
}
# operator_owner NAME: the one of the option, else the present owner unless that is root, else the OS user of that name, else root.
operator_owner() {
  local user=${OS_USERS[$1]:-}
  [ -n "$user" ] || user=$(stat -c %U "/etc/understudy/operators/$1" 2>/dev/null | grep -vx root) || true
  if [ -z "$user" ]; then if id "$1" >/dev/null 2>&1; then user=$1; else user=root; fi; fi
  echo "$user:$(id -gn "$user")"
}
put() { # MODE OWNER TARGET SOURCE [FILE-WITH-ITS-TIME]: atomically; in another user's folder it follows none of their links
  install -T -m "$1" -o "${2%:*}" -g "${2#*:}" "$4" "$3.understudy-new"
  [ $# -eq 4 ] || touch -r "$5" "$3.understudy-new"
  mv -fT "$3.understudy-new" "$3"
  CHANGED+=("$3")
}
place() { # MODE OWNER TARGET
  local source=$BUNDLE/files$3
  if differs_only_in_answers "$3"; then
    CODE="Answers $3" change "file $3" put "$1" "$2" "$3" "$source" "$3"
  elif ! cmp -s "$source" "$3" || [ -L "$3" ]; then
    CODE="File $3" change "file $3" put "$1" "$2" "$3" "$source"
  elif [ "$(stat -c '0%a %U:%G' "$3")" != "$1 $2" ]; then
    # Written again, because the folder's owner could exchange the path while it is changed.
    change "mode and owner of $3: $1 $2" put "$1" "$2" "$3" "$source"
  fi
}
put_text() { # TARGET TEXT
  if [ -e "$1" ] && [ "$(<"$1")" = "$2" ]; then return 0; fi
  ensure_folder 0755 root:root "${1%/*}"
  change "file $1" put 0644 root:root "$1" <(printf '%s\n' "$2")
}
# host.json comes last: it also records what a later run may remove.
place_files() {
  local i target owner operator
  for i in "${!TARGETS[@]}"; do
    target=${TARGETS[i]} owner=${OWNERS[i]}
    if [[ $target == /etc/understudy/operators/*/* ]]; then
      operator=${target#/etc/understudy/operators/}
      owner=$(operator_owner "${operator%%/*}")
    fi
    ensure_folder_of "$target" "$owner"
    [ "$target" = "$INSTALLED" ] || place "${MODES[i]}" "$owner" "$target"
  done
  [ ! -e "$BUNDLE/files$UNITS/understudyd.service" ] || CODE=Node ensure_folder 0700 understudy:understudy /var/lib/understudy
  ensure_folder 0755 root:root /etc/understudy/firewall.d
}
stop_unit() { systemctl disable --quiet "$1" && { ! $START || systemctl stop "$1"; }; } # UNIT
remove_former() {
  local target unit
  for target in "${FORMER[@]}"; do
    if among "$target" "${TARGETS[@]}"; then continue; fi
    case $target in
      /etc/wireguard/*.conf) unit=wg-quick@$(tunnels "$target").service ;;
      "$UNITS"/*/* | "$UNITS"/*@.*) unit='' ;;
      "$UNITS"/*) unit=${target##*/} ;;
      *) unit='' ;;
    esac
    if [ -n "$unit" ] && [ -e "$target" ]; then change "unit $unit is stopped" stop_unit "$unit"; fi
    remove_file "$target"
    $CHECK || remove_drop_in_folder "$target"
    [ "$target" != "$GATE" ] || $CHECK || ! $START || delete_table understudy_gate
  done
}

# ---- Units

enable() { systemctl is-enabled --quiet "$1" 2>/dev/null || change "unit $1 is enabled" systemctl enable --quiet "$1"; } # UNIT
active() { systemctl is-active --quiet "$1"; }
# newer_than UNIT PROPERTY FILE...: whether a file has changed since that moment of the unit.
newer_than() {
  local since file
  since=$(TZ=UTC systemctl show -p "$2" --value "$1")
  # Only the day and the time: the date of uutils 0.0.30 refuses systemd's whole form, with weekday and zone.
  [[ $since =~ [0-9].*[0-9] ]] && since=$(date -u -d "${BASH_REMATCH[0]}" +%s) || return 1
  shift 2
  for file; do
    if [ -e "$file" ] && [ "$(stat -c %Y "$file")" -gt "$since" ]; then return 0; fi
  done
  return 1
}
reload_units() {
  local target
  [ -d /run/systemd/system ] && ! $CHECK || return 0
  for target in "${CHANGED[@]}"; do
    if [[ $target == "$UNITS"/* ]]; then systemctl daemon-reload; return 0; fi
  done
}

choose_firewall() {
  [ -n "$FIREWALL" ] || FIREWALL=$(cat "$BUNDLE/files/etc/understudy/firewall-mode" 2>/dev/null) ||
    if [ -e "$FIREWALL_DROP_INS/ufw.conf" ]; then FIREWALL=ufw; elif [ -e "$FIREWALL_DROP_INS/none.conf" ]; then FIREWALL=none; elif [ -e "$OWN_PORTS" ]; then FIREWALL='own-ports'; else FIREWALL=nftables; fi
}
has_table() { nft list table inet "$1" >/dev/null 2>&1; }
delete_table() { ! has_table "$1" || nft delete table inet "$1"; }
is_stale() { active "$FIREWALL_UNIT" && { newer_than "$FIREWALL_UNIT" StateChangeTimestamp "$2" || ! has_table "$1"; }; } # TABLE RULES
put_firewall_into_force() {
  local rules=/etc/understudy/firewall.nft command=/usr/bin/true
  # Also with none, a host loads the rules of the gate. It starts without them if its kernel has no nftables; on a node, the doctor then reports that.
  [ ! -e "$BUNDLE/files$GATE" ] || command="-/usr/sbin/nft -f $GATE"
  if [ "$FIREWALL" = own-ports ]; then put_text "$OWN_PORTS" 'accept comment "own-ports"'; else remove_file "$OWN_PORTS"; fi
  [ "$FIREWALL" = ufw ] || remove_file "$FIREWALL_DROP_INS/ufw.conf"
  if [ "$FIREWALL" = none ]; then
    put_text "$FIREWALL_DROP_INS/none.conf" $'# Written by install.sh: another firewall guards this host.\n[Service]\n'"$(printf '%s\n' ExecStart= "ExecStart=$command" ExecReload= "ExecReload=$command")"
  else
    remove_file "$FIREWALL_DROP_INS/none.conf"
  fi
  reload_units
  enable "$FIREWALL_UNIT"
  $START || return 0
  case $FIREWALL in
    ufw) put_ufw_into_force ;;
    none) ! $CHECK && delete_table understudy ;;
    *) ! { is_stale understudy "$rules" || { active "$FIREWALL_UNIT" && among "$OWN_PORTS" "${CHANGED[@]}"; }; } || change "firewall has its rules" systemctl reload "$FIREWALL_UNIT" ;;
  esac
  if [ -e "$BUNDLE/files$GATE" ] && is_stale understudy_gate "$GATE"; then
    change "the ways around the gate are closed" systemctl reload "$FIREWALL_UNIT"
  fi
  active "$FIREWALL_UNIT" || change "unit $FIREWALL_UNIT runs" systemctl start "$FIREWALL_UNIT"
}
put_ufw_into_force() {
  local script=/etc/understudy/firewall-ufw.sh
  # Also newer when there is no drop-in, or when an earlier run had --no-start.
  if among "$script" "${CHANGED[@]}" || [ "$script" -nt "$FIREWALL_DROP_INS/ufw.conf" ] || ! ufw status 2>/dev/null | grep -q '^Status: active'; then
    change "ufw has its rules" quietly "$script"
  fi
}

restart_unit() { if [ "$1" = understudy-zookeeper.service ]; then restart_zookeeper "$1"; else systemctl restart "$1"; fi; } # UNIT
start_unit() { # UNIT: enabled and started
  [ -e "$BUNDLE/files$UNITS/$1" ] || return 0
  enable "$1"
  $START && ! active "$1" || return 0
  [ "$(systemctl show -p ActiveState --value "$1")" = activating ] || change "unit $1 is started" systemctl start --no-block "$1"
}
run_unit() { # UNIT MAY-RESTART FILE...: enabled, started, and restarted when its files have changed
  local unit=$1 may=$2
  shift 2
  [ -e "$BUNDLE/files$UNITS/$unit" ] || return 0
  if ! $START || ! active "$unit"; then start_unit "$unit"; return 0; fi
  enable "$unit"
  newer_than "$unit" ActiveEnterTimestamp "$UNITS/$unit" "$@" || return 0
  if $may; then change "unit $unit is restarted, because its files changed" restart_unit "$unit"; else DUE+=("$unit"); fi
}
# A bundle does not say whether its cluster has run before.
announce_login() {
  if [ -e "$BUNDLE/files$UNITS/understudyd.service" ] && [ ! -e "$INSTALLED" ] && $START && ! $CHECK; then
    say FirstLogin "note: a new cluster stays logged out until an operator runs \`understudy login\`, which ends other sessions of the same username. A running cluster keeps its login"
  fi
}
run_units() {
  local program=/var/lib/dpkg/info/understudy-node.list runtime=/var/lib/dpkg/info/understudy-runtime.list secrets declared
  mapfile -t secrets < <(secrets_read_at_start)
  # An engine that runs keeps its former declaration, and the daemon's restart ends it.
  mapfile -t declared < <(engines "${TARGETS[@]}" | sed 's|.*|/etc/understudy/engine-&.conf|')
  run_unit understudy-zookeeper.service may_restart_zookeeper "$ZOO_CFG" "$program" "$runtime"
  run_unit understudy-copier.service true /etc/understudy/state-*.conf "$program" "$runtime"
  run_unit understudy-tunnel.socket true
  run_engine_sockets
  exchange_programs
  run_unit understudyd.service $RESTART /etc/understudy/understudyd.yaml "$DROP_IN" "${secrets[@]}" "${declared[@]}" "$program" "$runtime"
  run_unit understudy-drill.timer true
  run_monitoring
}

# Only a warning, because the trading engine writes the file. The check needs the secrets of a unit that runs.
tell_unusable_positions() {
  local config=/etc/understudy/understudyd.yaml
  grep -qs '^ *source: [a-z]*-file$' "$config" && systemctl is-active --quiet understudyd.service || return 0
  runuser -u understudy -- env -C / CREDENTIALS_DIRECTORY=/run/credentials/understudyd.service \
    /opt/understudy/node/bin/understudyd config "$config" >/dev/null || true
}
report() {
  local unit changes=changes
  missing_programs
  tell_obstacles
  tell_unusable_positions
  tell_engine_problems
  for unit in "${DUE[@]}"; do
    if [ "$unit" = program ]; then
      say "Due understudyd.service" "restart due: understudyd.service still runs IBKR's former program. Run install.sh --restart on the standby, switch over, and only then on the former leader"
    elif [ "$unit" = understudy-zookeeper.service ] && grows; then
      say "Due $unit" "restart due: $unit still runs alone. When \`understudy cluster doctor\` says that the new servers run but serve no clients, they wait for this one: run install.sh --restart-zookeeper"
    elif [ "$unit" = understudy-zookeeper.service ]; then
      say "Due $unit" "restart due: $unit still runs with the previous files. This host cannot tell whether all other servers serve; if not, no node could lead during a restart. When \`understudy cluster doctor\` on a node reports no ZooKeeper problem, run install.sh --restart-zookeeper"
    else
      say "Due $unit" "restart due: $unit still runs with the previous files. If this node serves a gateway, a restart costs a login: restart the standby first, switch over, then run systemctl restart $unit (or install.sh --restart)"
    fi
  done
  if $CHECK && ((DIFFERENCES + ${#DUE[@]} > 0)); then
    say ByHand "$((DIFFERENCES + ${#DUE[@]})) differences; install.sh without --check fixes them"
    exit 3
  fi
  ((DIFFERENCES != 1)) || changes=change
  if ((DIFFERENCES == 0)); then echo "Nothing to change."; else echo "$DIFFERENCES $changes; this host matches its bundle."; fi
  $CHECK || [ -e "${BUNDLE%/*}/.understudy" ] || say ByHand "note: $BUNDLE contains private keys of this host. Keep the folder that render wrote; if this is a copy, remove it with rm -r $BUNDLE"
}

read_options "$@"
check_system
read_manifest
check_identity
check_installed_version
check_origin
choose_firewall
check_ssh
check_foreign_tunnels
check_subnet
check_handshakes
check_session_timeout
check_packages
check_daemon_reads_bundle
tell_stops_stay
check_docker
check_programs
read_secret_names
take_secrets
tell_closed_ports
preview_engines
leave_gateways_to_owner

STATUS=4
install_packages
install_programs
make_users
forget_unkept_stamps
inherit_places
place_files
store_secrets
keep_engines_from_boot
create_engine_volumes
create_state_parents
reload_units
put_firewall_into_force
run_unit understudy-own-firewall.service true "$OWN_FIREWALL"
put_tunnels_into_force
run_unit understudy-tunnel-names.service true /etc/understudy/tunnel-names.sh /etc/wireguard/wg{0,1}.conf
retire_former_engines
remove_former
reload_units
announce_login
run_units
place 0644 root:root "$INSTALLED"
STATUS=1
report
