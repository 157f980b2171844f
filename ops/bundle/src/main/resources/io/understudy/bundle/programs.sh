# shellcheck shell=bash
# For install.sh beside it: the programs that an operator must install on a node. Sourced, not run.

parts_of() { # INDEX of a gateway program
  awk -F'"' -v wanted="$1" '/"parts" :/ { inside = count++ == wanted && !/]/; next } /]/ { inside = 0 } inside { print $2 }' "$BUNDLE/files$INSTALLED"
}
has_part() { # DIRECTORY PART: IB Gateway may have a folder for its version.
  [ -e "$1/$2" ] || { [ "$2" = jars ] && { compgen -G "$1/*/jars" || compgen -G "$1/ibgateway/*/jars"; } >/dev/null; }
}
# IBKR alone may distribute its programs, so an operator installs them. Without them understudyd does not start.
missing_gateway_programs() {
  local i part directories sources
  mapfile -t directories < <(json_texts "$BUNDLE/files$INSTALLED" directory)
  mapfile -t sources < <(json_texts "$BUNDLE/files$INSTALLED" source)
  for i in "${!directories[@]}"; do
    for part in $(parts_of "$i"); do
      has_part "${directories[i]}" "$part" && continue
      echo "IBKR's gateway program is missing in ${directories[i]}, which has no $part: ${sources[i]}"
      break
    done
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
