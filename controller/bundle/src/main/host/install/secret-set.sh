# shellcheck shell=bash disable=SC2154,SC2034 # Its variables are shared with host.sh and secrets.sh.
# What `understudy secret set` runs, after host.sh and secrets.sh: checks, stores and activates one secret.
#
# Exit status: 0 stored, and no program goes on with the old value; 1 nothing was changed; 3 stored, but not activated.

take_secret() { # NAME: asked for in a terminal, else read from standard input
  local value
  describe "$1"
  find_reader
  if [ -t 0 ]; then
    ask_for "$1"
    return
  fi
  # Only a variable can be read twice. It cannot hold a NUL, so an invisible character, which the check refuses, stands in.
  value=$(head -c $((SECRET_BYTES_MAX + 1)) | tr '\0' '\1')
  [ ${#value} -lt "$SECRET_BYTES_MAX" ] || fail "standard input is larger than a secret can be; nothing was changed"
  verify "$1" < <(printf '%s' "$value")
  [ -z "$OBJECTION" ] || fail "$1: $OBJECTION; nothing was changed"
  keep "$1" "$value"
}

# check_secret NAME: for `understudy cluster apply`, before it changes the first host.
check_secret() {
  describe "$1"
  verify "$1"
  [ -z "$OBJECTION" ] || { echo "$OBJECTION"; exit 1; }
}

# set_in_folder FOLDER NAME: for containers, whose first process notices the new file.
set_in_folder() {
  CREDENTIALS=$1
  [ -w "$CREDENTIALS" ] || fail "$CREDENTIALS cannot be written; run this as its owner, with the folder not mounted read-only"
  take_secret "$2"
  write_secret "$2"
  echo "Stored $CREDENTIALS/$2. Containers that read this folder use it from their next login on; sessions continue."
}

# set_on_host NAME ALL-NAMES...
set_on_host() {
  local name=$1 lock
  shift
  DAEMON_SECRETS=("$@")
  check_root
  take_secret "$name"
  check_usernames
  STEP="storing $name"
  install -d -m "$CREDENTIALS_MODE" -o "${CREDENTIALS_OWNER%:*}" -g "${CREDENTIALS_OWNER#*:}" "$CREDENTIALS"
  # Two calls at once could leave one value stored and the other one in use.
  exec {lock}<"$CREDENTIALS"
  flock -w 30 "$lock"
  if [ -e "$CREDENTIALS/$name.cred" ] || grep -qs "^LoadCredentialEncrypted=$name:" "$DROP_IN" "$ALERT_DROP_IN"; then
    printf '%s' "${SECRET_VALUES[$name]}" | write_sealed "$name"
  else
    write_secret "$name"
  fi
  echo "Stored $(stored_file "$name")."
  STATUS=3 STEP="activating $name"
  case $name in
    alerts-telegram-token | alerts-smtp-password | alerts-receiver) activate_for_alerts ;;
    *) activate_for_daemon "$name" ;;
  esac
}

activate_for_alerts() {
  if systemctl is-active --quiet understudy-alertmanager.service; then
    systemctl restart understudy-alertmanager.service
    echo "Alertmanager was restarted with it."
  else
    echo "Alertmanager is not running, and will read it when it starts."
  fi
}

# The daemon reads a secret each time that it needs it, and prefers the copy that is left here for its present run.
activate_for_daemon() { # NAME
  local run new=$RENEWED/.new
  run=$(systemctl show -p InvocationID --value understudyd.service)
  if [[ -z $run || ! -e $HANDED_OVER/$1 ]]; then
    ! systemctl is-active --quiet understudyd.service || fail "the daemon started before it had this secret. $RESTART_ADVICE"
    echo "The daemon is not running, and will read it when it starts."
    return
  fi
  [ ! "$NODE_PACKAGE" -nt "$HANDED_OVER/$1" ] || fail "the daemon started before its last upgrade, and may keep using the old value. $RESTART_ADVICE"
  install -d -m 0750 -o "${CREDENTIALS_OWNER%:*}" -g "${CREDENTIALS_OWNER#*:}" "$RENEWED"
  find "$RENEWED" -type f ! -name "$run.*" -delete
  (umask 077 && printf '%s\n' "${SECRET_VALUES[$1]}" >"$new")
  chown "$DAEMON_USER" "$new"
  touch -r "$(stored_file "$1")" "$new"
  mv -f "$new" "$RENEWED/$run.$1"
  echo "The daemon uses it from now on. It was not restarted, so a session continues."
}

set -Eeuo pipefail
SECRET_BYTES_MAX=1048576 DEBS='' DAEMON_USER=understudy
HANDED_OVER=/run/credentials/understudyd.service
NODE_PACKAGE=/var/lib/dpkg/info/understudy-node.list
RESTART_ADVICE="Run \`systemctl restart understudyd\`; if this node serves a gateway, that ends its session, so run \`understudy failover\` first"
