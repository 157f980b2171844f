# shellcheck shell=bash
# Installs the tools that the scripts need, by the names of their Debian packages. Sourced after java.sh, not run.
# Messages go to standard error.

# shellcheck source-path=SCRIPTDIR source=downloads.sh
. "${BASH_SOURCE[0]%/*}/downloads.sh"

JDK_PACKAGE=openjdk-$JDK_MIN-jdk-headless
JDK_WITH_WINDOWS=openjdk-$JDK_MIN-jdk

# shellcheck disable=SC2034 # for the scripts that source this
{
  LINT_TOOLS=(shellcheck libperl-critic-perl nodejs npm)
  BROWSER_TOOLS=(chromium chromium-driver)
  # x11-utils brings the libraries that Java needs for windows.
  WINDOW_TOOLS=(xvfb x11-utils x11vnc "$JDK_WITH_WINDOWS")
  # A VNC client that is not ours, for the test of `gateway view`.
  VIEWER_TOOLS=(libnet-vnc-perl)
  # They read the files, keys and certificates of a bundle.
  BUNDLE_TOOLS=(iproute2 iputils-ping jq netcat-openbsd nftables openssl prometheus prometheus-alertmanager rsync sqlite3 systemd ufw wireguard-go wireguard-tools)
  HOSTS_TOOLS=(iproute2 mmdebstrap nftables openssl procps systemd-container)
  IMAGE_TOOLS=(curl docker-compose iproute2 jq mmdebstrap netcat-openbsd podman python3 runc)
}

# The programs that show that a package is there, however it was installed. Other packages are named like their program.
declare -A PROGRAMS_OF=(
  [chromium-driver]=chromedriver
  [dpkg-dev]=dpkg-shlibdeps
  [iproute2]=ip
  [iputils-ping]=ping
  [libperl-critic-perl]=perlcritic
  [netcat-openbsd]=nc
  [nftables]=nft
  [nodejs]=node
  [openssh-client]=ssh
  [procps]=pgrep
  [prometheus]='prometheus promtool'
  [prometheus-alertmanager]='prometheus-alertmanager amtool'
  [systemd]=systemd-analyze
  [systemd-container]=systemd-nspawn
  [wireguard-tools]=wg
  [x11-utils]=xdpyinfo
  [xvfb]=Xvfb
)

# Debian starts and enables the services of these packages. The tests need only their programs.
# ufw is not here: its service does nothing before `ufw enable`, and must be enabled after that.
PACKAGES_WITH_SERVICES=(podman prometheus prometheus-alertmanager)

note() { echo "${0##*/}: $*" >&2; }

is_present() { # PACKAGE
  local program jdk
  case $1 in
    "$JDK_PACKAGE") locate_jdk ;;
    "$JDK_WITH_WINDOWS") locate_jdk && [ -e "$jdk/lib/libawt_xawt.so" ] ;;
    ca-certificates | libc6-dev) ! command -v dpkg-query >/dev/null || has_package "$1" ;;
    libnet-vnc-perl) perl -MNet::VNC -e 1 2>/dev/null ;;
    *)
      for program in ${PROGRAMS_OF[$1]:-$1}; do
        command -v "$program" >/dev/null || [ -x "/usr/sbin/$program" ] || return 1
      done
      ;;
  esac
}

# missing PACKAGE...: prints those that are absent, each once.
missing() {
  local package seen=' '
  for package in "$@"; do
    [[ $seen == *" $package "* ]] || is_present "$package" || echo "$package"
    seen+="$package "
  done
}

has_package() { [ "$(dpkg-query --show --showformat='${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

# The services of a package that is installed already are the user's own.
brings_services() { [[ " ${PACKAGES_WITH_SERVICES[*]} " == *" $1 "* ]] && ! has_package "$1"; }

# install_command PACKAGE...: prints the command with which the user can install them.
install_command() {
  local sudo='' package services=''
  [ "$EUID" -eq 0 ] || ! command -v sudo >/dev/null || sudo='sudo '
  for package in "$@"; do
    ! brings_services "$package" || services+=" $package"
  done
  echo "${sudo}apt-get update && ${sudo}apt-get install --no-install-recommends $*${services:+ && ${sudo}systemctl disable --now$services}"
}

# Whether apt can install PACKAGE. Before its first update apt knows no packages, so the answer is yes.
is_offered() {
  [ -z "$(apt-get indextargets 'Identifier: Packages')" ] || [[ $(LC_ALL=C apt-cache policy "$1") =~ Candidate:\ [0-9] ]]
}

# as_root COMMAND...: sudo asks for a password only at a terminal.
as_root() {
  if [ "$EUID" -eq 0 ]; then
    "$@"
  elif [ -t 0 ]; then
    sudo "$@"
  else
    sudo --non-interactive "$@"
  fi
}

# Nothing that apt runs reads the terminal. It waits for another installation, such as that of automatic updates.
apt_get() {
  # shellcheck disable=SC2016 # the inner shell expands its own arguments
  as_root sh -c 'DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 "$@" </dev/null' apt-get "$@"
}

switch_off_services() { # PACKAGE
  local units
  command -v systemctl >/dev/null && has_package "$1" || return 0
  mapfile -t units < <(dpkg-query --listfiles "$1" | sed -nE 's,.*/systemd/system/([^/@]+\.(service|socket|timer))$,\1,p')
  [ ${#units[@]} -gt 0 ] || return 0
  as_root systemctl disable "${units[@]}" && { [ ! -d /run/systemd/system ] || as_root systemctl stop "${units[@]}"; }
}

# install_offered PACKAGE...: one package that the distribution lacks does not keep the others out. Prints apt's last words on failure.
install_offered() {
  local package log offered=() new_services=()
  log=$(apt_get update 2>&1) || tail -n 3 <<<"$log" >&2
  for package in "$@"; do
    is_offered "$package" || continue
    offered+=("$package")
    ! brings_services "$package" || new_services+=("$package")
  done
  [ ${#offered[@]} -gt 0 ] || return 0
  log=$(apt_get install --no-install-recommends --no-remove "${offered[@]}" 2>&1) || tail -n 5 <<<"$log" >&2
  for package in "${new_services[@]}"; do
    log=$(switch_off_services "$package" 2>&1) || note "the services of $package could not be switched off: ${log##*$'\n'}"
  done
}

# advise REASON PACKAGE...: says how the user gets those that are still absent.
advise() {
  local reason=$1 package offered=() others=()
  shift
  for package in $(missing "$@"); do
    if command -v apt-get >/dev/null && is_offered "$package"; then offered+=("$package"); else others+=("$package"); fi
  done
  if [ ${#offered[@]} -gt 0 ]; then
    note "some tools are missing, and $reason. This command installs them$(command -v sudo >/dev/null || echo ', as root'):"
    echo "  $(install_command "${offered[@]}")" >&2
  fi
  [ ${#others[@]} -gt 0 ] || return 0
  if command -v apt-get >/dev/null; then
    note "apt offers no ${others[*]} on this system"
  else
    note "this system has no apt. Install its equivalent of what this command installs on Debian 13:"
    echo "  $(install_command "${others[@]}")" >&2
  fi
}

# provide PACKAGE...: installs those that are absent, or says how to. It never fails: `missing` tells what is absent afterwards.
provide() {
  local absent reason='the installation did not provide them'
  mapfile -t absent < <(missing "$@")
  [ ${#absent[@]} -gt 0 ] || return 0
  if ! command -v apt-get >/dev/null; then
    reason='this system has no apt'
  elif [ "$EUID" -eq 0 ]; then
    with_progress "Installing ${absent[*]}" install_offered "${absent[@]}"
  elif command -v sudo >/dev/null; then
    note "installing ${absent[*]} needs sudo"
    if as_root true; then with_progress "Installing" install_offered "${absent[@]}"; else reason='sudo did not grant root'; fi
  else
    reason='there is no sudo'
  fi
  hash -r
  if [[ " ${absent[*]} " == *" $JDK_PACKAGE "* ]] && ! is_present "$JDK_PACKAGE"; then
    provide curl ca-certificates
    ! is_present curl || fetch_temurin || :
  fi
  advise "$reason" "${absent[@]}"
}

# provide_build_tools [PACKAGE...]: provides the JDK and these in one installation, and Maven. Ends the script without the JDK or Maven.
provide_build_tools() {
  provide "$JDK_PACKAGE" "$@"
  is_present "$JDK_PACKAGE" || die "the build needs a JDK $JDK_MIN (found through JAVA_HOME, too); install $JDK_PACKAGE as shown above"
  find_jdk
  locate_maven && return
  provide curl ca-certificates
  fetch_maven || exit
  find_maven
}

# A client of the TWS API that others wrote. What needs it says so if it is missing.
fetch_foreign_client() {
  [ -z "$(missing npm)" ] || return 0
  locked clients npm install --prefix "$ROOT/target/clients" --prefer-offline --ignore-scripts --no-audit --no-fund --no-update-notifier --fetch-retries=1 \
    --loglevel=error @stoqey/ib@1.6.10 || :
}
