# shellcheck shell=bash disable=SC2034 # What is set here is used by the scripts beside it.
# For install.sh and uninstall.sh beside it. Sourced, not run.

export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
umask 022
BUNDLE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
INSTALLED=/etc/understudy/host.json
CREDENTIALS=/etc/understudy/credentials
RENEWED=/run/understudy-secrets # What `understudy secret set` has handed to the running daemon.
FOLDER_COPY=/var/lib/understudy-folder # What `understudy cluster apply` keeps on a node.
UNITS=/etc/systemd/system
DROP_IN=$UNITS/understudyd.service.d/credentials.conf
ALERT_DROP_IN=$UNITS/understudy-alertmanager.service.d/credentials.conf
FIREWALL_UNIT=understudy-firewall.service
FIREWALL_DROP_INS=$UNITS/$FIREWALL_UNIT.d
STOP_ALLOWED=/run/systemd/system/$FIREWALL_UNIT.d
UNADOPTED=/var/lib/understudy-unadopted OWN_PORTS=/etc/understudy/firewall-own-ports.nft
CHECK=false CODES=false CODE=Other DIFFERENCES=0 STATUS=1 STEP=''

# Programs decide by the code, and only show the sentence.
say() { if $CODES; then printf '@%s\t%s\n' "$1" "$2"; else echo "$2"; fi; } # CODE SENTENCE
# UNDERSTUDY_CALLER names the verb that runs this script on its terminal. It shows the long steps as its own, and not each change.
working() { echo "${UNDERSTUDY_CALLER:-working}: $1"; } # STEP
# UNDERSTUDY_SHOWN has the sentences of that verb's preview, one on each line.
advise() { grep -qxF -- "$2" <<<"${UNDERSTUDY_SHOWN:-}" || echo "$1: $2"; } # LABEL SENTENCE
fail() { # SENTENCE [CODE]
  say "Failed ${2:-Other}" "${0##*/}: $1" >&2
  exit "$STATUS"
}
wrong() {
  echo "${0##*/}: $1; see ./${0##*/} --help" >&2
  exit 2
}
unexpected() { # LINE
  [ "$BASHPID" = $$ ] || exit 1
  fail "${STEP:-a check} failed (line $1), see above; fix the cause and run it again"
}
trap 'unexpected $LINENO' ERR

# change WHAT COMMAND...: does it and reports it; with --check only reports it. The caller may set CODE.
change() {
  local what=$1
  shift
  DIFFERENCES=$((DIFFERENCES + 1))
  if $CHECK; then say "Differs $CODE" "differs: $what"; return; fi
  STEP=$what
  "$@"
  [ -n "${UNDERSTUDY_CALLER:-}" ] || say "Changed $CODE" "changed: $what"
}

# quietly COMMAND...: shows output only when it fails, except for messages of our own packages.
# It repeats a command that found a lock of apt or dpkg taken: neither dpkg nor `apt-get update` can wait for one.
quietly() {
  local said waits=0
  # Through a file, because a pipe stays open in what the command leaves running.
  until said=$(log=$(mktemp); trap 'cat "$log"; rm -f "$log"' EXIT; "$@" </dev/null >"$log" 2>&1 || exit); do
    [[ $said =~ 'Could not get lock'|dpkg.*' locked by ' ]] || { tail -n 15 <<<"$said" >&2; return 1; }
    ((waits++)) || working "waiting for dpkg's lock, which another program holds; a new host often updates itself first"
    ((waits < 600)) || fail "another program has held dpkg's lock for 20 minutes; lslocks shows which. Run it again when that has ended"
    sleep 2
  done
  grep -E '^understudy(-node)?: ' <<<"$said" || true
}

remove_file() { # TARGET
  [ -e "$1" ] || [ -L "$1" ] || return 0
  CODE="Gone $1" change "file $1 is gone" rm -f "$1"
  CHANGED+=("$1")
}

usage() { sed -n '2,/^set -E/{/^#/s/^# \{0,1\}//p}' "$0"; }

check_root() { [ "$(id -u)" -eq 0 ] || fail "only root may do this; run it with sudo"; }

json_text() { sed -n "s/^  \"$2\" : \"\(.*\)\",\{0,1\}\$/\1/p" "$1"; } # FILE KEY: a text at the top of a host.json
json_texts() { sed -n "s/^ *\"$2\" : \"\(.*\)\",\{0,1\}\$/\1/p" "$1"; } # FILE KEY: all texts with that key, wherever they are
json_targets() { json_texts "$1" target; }
among() { # WORD WORD...
  local word=$1 other
  shift
  for other; do [ "$other" != "$word" ] || return 0; done
  return 1
}

# installed_cluster, installed_host: as in the installed bundle.
installed_cluster() { json_text "$INSTALLED" cluster; }
installed_host() { json_text "$INSTALLED" host; }

tunnels() { printf '%s\n' "$@" | sed -n 's|^/etc/wireguard/\(.*\)\.conf$|\1|p'; } # TARGET...
installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }
