# shellcheck shell=bash
# For install.sh beside it: the programs that an operator must install on a node. Sourced, not run.
#
# A program's folder records the download that it was installed from. Another download goes into a folder of its own, DIRECTORY.understudy-DIGEST,
# which is never renamed, because IBKR's installer writes its path into files. The link DIRECTORY.understudy-next names it until the daemon
# is stopped, and then becomes DIRECTORY.

DOWNLOAD_RECORD=.understudy-download KEEP_PROGRAMS=false

parts_of() { # INDEX of a gateway program
  awk -F'"' -v wanted="$1" '/"parts" :/ { inside = count++ == wanted && !/]/; next } /]/ { inside = 0 } inside { print $2 }' "$BUNDLE/files$INSTALLED"
}
has_part() { # DIRECTORY PART: IB Gateway may have a folder for its version.
  [ -e "$1/$2" ] || { [ "$2" = jars ] && { compgen -G "$1/*/jars" || compgen -G "$1/ibgateway/*/jars"; } >/dev/null; }
}
# download_for INDEX: the file of --program that is this gateway program. The Client Portal Gateway is a zip file, IB Gateway a script.
download_for() {
  local file magic=PK
  [ "$(parts_of "$1")" != jars ] || magic='#!'
  for file in "${PROGRAMS[@]}"; do
    if cmp -s -n 2 "$file" <(printf %s "$magic"); then echo "$file"; return 0; fi
  done
}
lacking_part() { # INDEX DIRECTORY
  local part
  for part in $(parts_of "$1"); do
    has_part "$2" "$part" || { echo "$part"; return 0; }
  done
}
digest_of() { sha256sum <"$1" | cut -d' ' -f1; } # FILE
is_from() { [ "$(cat "$1/$DOWNLOAD_RECORD" 2>/dev/null)" = "$(digest_of "$2")" ]; } # DIRECTORY FILE
program_directories() { json_texts "$BUNDLE/files$INSTALLED" directory | sed 's|/*$||'; }
wants_download() { # INDEX DIRECTORY
  local file coming=$2
  file=$(download_for "$1")
  [ ! -L "$2.understudy-next" ] || coming=$2.understudy-next
  [ -n "$file" ] && { [ -n "$(lacking_part "$1" "$2")" ] || { ! $KEEP_PROGRAMS && ! is_from "$coming" "$file"; }; }
}
# programs_to_install: the index of each gateway program that --program has, and that the host lacks or has from another download.
programs_to_install() {
  local i directories
  mapfile -t directories < <(program_directories)
  for i in "${!directories[@]}"; do
    if wants_download "$i" "${directories[i]}"; then echo "$i"; fi
  done
}
unpacks_program() {
  local i
  for i in $(programs_to_install); do [ "$(parts_of "$i")" = jars ] || return 0; done
  return 1
}
# The folder appears completely or not at all.
unpack_program() { # INDEX DIRECTORY FILE
  local new=$2.understudy-new
  rm -rf "$new"
  mkdir -p "$new"
  if ! quietly unzip -q "$3" -d "$new" || [ -n "$(lacking_part "$1" "$new")" ]; then
    rm -rf "$new"
    fail "$3 is not IBKR's Client Portal Gateway, or is incomplete; download it again"
  fi
  chmod -R u=rwX,go=rX "$new"
  mv -T "$new" "$2" || { rm -rf "$new"; fail "$2 holds files other than IBKR's program; move it away, and run it again"; }
}
run_installer() { # INDEX DIRECTORY FILE
  local new=true
  [ ! -e "$2" ] || new=false
  working "IBKR's installer is running, which can take a minute"
  if ! quietly sh "$3" -q -dir "$2" || [ -n "$(lacking_part "$1" "$2")" ]; then
    # The next run would take a part of the program for the whole.
    if $new; then rm -rf "$2"; fi
    fail "$3 did not install IB Gateway in $2, see above; download the installer for this processor again"
  fi
  [ ! -e "$2/ibgateway" ] || [ -d "$2/ibgateway" ] || mv "$2/ibgateway" "$2/ibgateway.disabled"
}
install_program() { # INDEX DIRECTORY FILE
  if [ "$(parts_of "$1")" = jars ]; then run_installer "$@"; else unpack_program "$@"; fi
  digest_of "$3" >"$2/$DOWNLOAD_RECORD"
}
prepare_replacement() { # INDEX DIRECTORY FILE
  local folder
  folder=$2.understudy-$(digest_of "$3" | cut -c1-12)
  if ! is_from "$folder" "$3"; then
    # What an interrupted run has left.
    rm -rf "$folder"
    install_program "$1" "$folder" "$3"
  fi
  ln -sfT "${folder##*/}" "$2.understudy-next"
}
install_programs() {
  local i directories
  mapfile -t directories < <(program_directories)
  for i in $(programs_to_install); do
    # Gateways may share a program.
    wants_download "$i" "${directories[i]}" || continue
    if [ -n "$(lacking_part "$i" "${directories[i]}")" ]; then
      change "IBKR's program in ${directories[i]}" install_program "$i" "${directories[i]}" "$(download_for "$i")"
    else
      CODE=Replacement change "replacement for IBKR's program in ${directories[i]}" prepare_replacement "$i" "${directories[i]}" "$(download_for "$i")"
    fi
  done
}
# The former program stays. One that was installed in DIRECTORY itself may have no download, so it is never removed.
exchange_program() { # DIRECTORY
  local former folder
  former=$(realpath -m "$1")
  [[ -L $1 || ! -e $1 ]] || mv -T --backup=numbered "$1" "$1.previous" || return
  mv -fT "$1.understudy-next" "$1" || return
  for folder in "$1".understudy-????????????; do
    [[ $folder -ef $1 || $folder -ef $former ]] || rm -rf "$folder"
  done
}
daemon_runs() { [[ $(systemctl is-active understudyd.service 2>/dev/null || true) =~ ^(active|activating|deactivating|reloading)$ ]]; }
exchange_while_stopped() { # DIRECTORY...
  local directory status=0 ran=false
  if daemon_runs; then ran=true; systemctl stop understudyd.service; fi
  for directory; do exchange_program "$directory" || status=$?; done
  ! $ran || systemctl start understudyd.service
  return "$status"
}
# No file changes under a running program, so the exchange waits for --restart.
exchange_programs() {
  local directory due=()
  for directory in $(program_directories | sort -u); do
    [ ! -L "$directory.understudy-next" ] || due+=("$directory")
  done
  if [ ${#due[@]} -eq 0 ]; then
    return 0
  elif ! daemon_runs || { $RESTART && $START; }; then
    change "the replacement takes the place of ${due[*]}" exchange_while_stopped "${due[@]}"
  else
    DUE+=(program)
  fi
}
# IBKR alone may distribute its programs, so an operator installs them. Without them understudyd does not start.
missing_gateway_programs() {
  local i part directories sources
  mapfile -t directories < <(json_texts "$BUNDLE/files$INSTALLED" directory)
  mapfile -t sources < <(json_texts "$BUNDLE/files$INSTALLED" source)
  for i in "${!directories[@]}"; do
    part=$(lacking_part "$i" "${directories[i]}")
    [[ -z $part || -n $(download_for "$i") ]] || say NoProgram "IBKR's gateway program is missing in ${directories[i]}, which has no $part: ${sources[i]}"
  done | sort -u
}
# A Java, browser or X server that cluster.yaml names. It has no package in host.json, and understudyd does not start without it either.
missing_named_programs() {
  local path
  awk -F'"' '$2 == "path" { path = $4 } $2 == "debian-package" && $4 == "" { print path }' "$BUNDLE/files$INSTALLED" | sort -u | while read -r path; do
    # Understudy's own Java may be installed only after this check.
    [[ $path == /opt/understudy/* || (-f $path && -x $path) ]] || echo "the program $path is missing: install it there, or correct its path in cluster.yaml and render again"
  done
}
missing_programs() {
  missing_gateway_programs
  missing_named_programs
}
check_programs() {
  local missing
  if $CHECK || ! $START; then return 0; fi
  missing=$(missing_programs)
  [ -z "$missing" ] || fail "$missing; then run install.sh again"
}
