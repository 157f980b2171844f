# shellcheck shell=bash disable=SC2154 # What is set in install.sh and host.sh is used here.
# For install.sh beside it, and for `understudy secret set`. Sourced, not run. Secrets of gateways and of channels for alerts: only those that a unit of the bundle needs.

declare -A SECRET_VALUES=()
READER='' UNPACKED='' AMTOOL=/usr/bin/amtool RECEIVER_BYTES_MAX=16384
# The daemon may see when a secret was changed, but cannot read it.
CREDENTIALS_MODE=0710 CREDENTIALS_OWNER=root:understudy

secrets_of() { # UNIT
  local unit=$BUNDLE/files$UNITS/$1
  [ ! -e "$unit" ] || sed -n "s|^LoadCredential=\([^:]*\):$CREDENTIALS/.*|\1|p" "$unit"
}
read_secret_names() {
  mapfile -t DAEMON_SECRETS < <(secrets_of understudyd.service)
  mapfile -t ALERT_SECRETS < <(secrets_of understudy-alertmanager.service)
  SECRET_NAMES=("${DAEMON_SECRETS[@]}" "${ALERT_SECRETS[@]}")
}
has_secret() { [ -s "$CREDENTIALS/$1" ] || [ -s "$CREDENTIALS/$1.cred" ]; }
stored_file() { if [ -e "$CREDENTIALS/$1.cred" ]; then echo "$CREDENTIALS/$1.cred"; else echo "$CREDENTIALS/$1"; fi; } # NAME
# secrets_read_at_start: the files of the daemon's secrets, except those that `understudy secret set` has handed to it.
secrets_read_at_start() {
  local name file copy
  for name in "${DAEMON_SECRETS[@]}"; do
    file=$(stored_file "$name")
    for copy in "$RENEWED"/*."$name"; do [ "$file" -nt "$copy" ] || continue 2; done
    echo "$file"
  done
}

# find_reader: the daemon's program, which knows the valid forms of secrets; from the packages to be installed, else the installed one.
find_reader() {
  local package deb debs=()
  [[ -z $READER && ${KIND:-} != receiver ]] || return 0
  READER=/opt/understudy/node/bin/understudyd
  for package in understudy-runtime understudy-node; do
    deb=$([ -z "$DEBS" ] || deb_of "$package")
    [ -z "$deb" ] || debs+=("$deb")
  done
  if [ ${#debs[@]} -eq 2 ]; then
    UNPACKED=$(mktemp -d -p /var/tmp)
    trap forget_reader EXIT
    for deb in "${debs[@]}"; do dpkg-deb -x "$deb" "$UNPACKED"; done
    READER=$UNPACKED$READER
  fi
  "$READER" secret verify --help >/dev/null || fail "$READER cannot check secrets, see above; name the folder with this version's packages with --debs"
}
forget_reader() { [ -z "$UNPACKED" ] || rm -rf "$UNPACKED"; }

# describe NAME: sets KIND, the reader's name for it, and WANTED, for the question.
describe() {
  KIND=line
  case $1 in
    alerts-telegram-token) KIND=telegram-token WANTED="the Telegram bot's token, as @BotFather gave it" ;;
    alerts-smtp-password) WANTED="the password for the mail server" ;;
    alerts-receiver) KIND=receiver WANTED="the file with your Alertmanager receiver" ;;
    *-positions-user) WANTED="the PostgreSQL user that reads the positions" ;;
    *-positions-password) WANTED="the password of the PostgreSQL user" ;;
    *-username) KIND=username WANTED="the user name at IBKR" ;;
    *-password) KIND=password WANTED="the password at IBKR" ;;
    *-client-token) WANTED="a token for trading programs" ;;
    *-keys) KIND=web-api-keys WANTED="the file that \`understudy webapi pack\` wrote" ;;
    *-totp) KIND=totp WANTED="the secret key for one-time codes, 32 letters and digits, or its otpauth:// address (with IB Key, press Ctrl-C and set second-factor: push in cluster.yaml)" ;;
    *) WANTED="one line" ;;
  esac
}
# keep NAME SECRET: without what editors and Windows add around a text. The daemon ignores that, but other programs do not.
keep() {
  local value=${2#$'\xef\xbb\xbf'}
  case $KIND in
    totp | web-api-keys) ;;
    receiver) value=$(printf '%s' "$value" | plain_yaml) ;;
    *) value=${value%%[$'\r\n']*} ;;
  esac
  SECRET_VALUES[$1]=$value
}
plain_yaml() { sed '1s/^\xef\xbb\xbf//; s/\r$//; s/^--- *$//'; }
# fetch_amtool FOLDER: before the first alerts, a host lacks Alertmanager, and no package may be installed before all checks have passed.
fetch_amtool() {
  quietly apt-get update -q || true
  quietly env -C "$1" apt-get download -q prometheus-alertmanager && dpkg-deb -x "$1"/*.deb "$1/files" && AMTOOL=$1/files/usr/bin/amtool
}
# check_receiver: like the daemon's program, it reads standard input, and fails with a sentence that does not repeat the secret.
check_receiver() (
  refuse() { echo "$1; see docs/operate/alerts.md"; exit 1; }
  text=$(head -c $((64 * RECEIVER_BYTES_MAX)) | tr '\0' '\1' | plain_yaml)
  ((${#text} <= RECEIVER_BYTES_MAX)) || refuse "has more than $RECEIVER_BYTES_MAX bytes"
  keys=$'\n'$(printf '%s\n' "$text" | sed '/^ *#/d')
  [[ $keys =~ $'\n'[a-z0-9]+_configs: || ! $keys =~ $'\n'[[:blank:]]+[a-z0-9]+_configs: ]] ||
    refuse "is indented; move all lines to the left, until the one with _configs: begins at the margin"
  [[ $keys =~ $'\n'[a-z0-9]+_configs:.*[-{] ]] || refuse "names no channel (expected: a line like discord_configs:, and an entry below it)"
  [[ $keys != *$'\n'name:* ]] || refuse "has a name; remove that line"
  # amtool does not open such a file, and without it Alertmanager may not start.
  [[ ! $keys =~ [a-z_]+_file: ]] || refuse "has ${BASH_REMATCH[0]%:}, but the nodes get no other file; write the value itself"
  if [ ! -x "$AMTOOL" ]; then
    folder=$(mktemp -d -p /var/tmp) || exit
    trap 'rm -rf "$folder"' EXIT
    fetch_amtool "$folder" >&2 || refuse "could not be checked, because apt-get cannot fetch prometheus-alertmanager; check the network"
  fi
  said=$({ printf 'route: {receiver: own}\nreceivers:\n  - name: own\n'; printf '%s\n' "$text" | sed 's/^/    /'; } |
    "$AMTOOL" check-config 2>&1) && exit
  # amtool quotes values, takes one without a space after its colon for a part of the key, and also counts the three lines above.
  said=$(printf '%s' "${said#*FAILED: }" |
    sed -E '/^amtool: /d; s/["`'\''].*["`'\'']/.../; s/field [a-z_]*[^ a-z_].* not found/field ... not found/' | tr -s ' \n' ' ')
  [[ ! $said =~ line\ ([0-9]+):\ (.*) ]] || said="line $((BASH_REMATCH[1] - 3)): ${BASH_REMATCH[2]%% line [0-9]*}"
  said=${said:0:200}
  refuse "amtool refuses it (${said% })"
)
# verify NAME: sets OBJECTION to what is wrong with the secret on standard input, or to nothing; reports possible mistakes.
verify() {
  if OBJECTION=$(if [ "$KIND" = receiver ]; then check_receiver; else "$READER" secret verify "$KIND"; fi); then
    [ -z "$OBJECTION" ] || echo "possible mistake: $1: $OBJECTION"
    OBJECTION=''
  else
    OBJECTION=${OBJECTION:-could not be checked, see above}
  fi
}
ask_for() { # NAME
  local value again home
  while true; do
    if [[ $KIND == web-api-keys || $KIND == receiver ]]; then
      # Too long for a terminal, so only its path is typed.
      IFS= read -rep "$1, $WANTED: " value || fail "the secret $1 was not entered; run it again"
      home=$(getent passwd "${SUDO_USER:-}" | cut -d: -f6) || home=$HOME
      value=${value/#\~\//$home/}
      [[ -f $value && -r $value ]] || { echo "$value: no such file. Try again, or press Ctrl-C: nothing was changed yet."; continue; }
      value=$(<"$value")
    else
      IFS= read -rsp "$1, $WANTED: " value || fail "the secret $1 was not entered; run it again"
      echo
      if [[ $1 == *-password ]]; then
        IFS= read -rsp "$1, $WANTED, once more: " again || fail "the secret $1 was not entered; run it again"
        echo
        [ "$again" = "$value" ] || { echo "$1: the two entries differ. Try again, or press Ctrl-C: nothing was changed yet."; continue; }
      fi
    fi
    verify "$1" < <(printf '%s' "$value")
    [ -n "$OBJECTION" ] || break
    echo "$1: $OBJECTION. Try again, or press Ctrl-C: nothing was changed yet."
  done
  keep "$1" "$value"
}
take_secrets() {
  local name file KIND WANTED OBJECTION
  ! $SEAL || command -v systemd-creds >/dev/null || fail "--seal needs systemd-creds of Debian's systemd; run without --seal, or install systemd"
  for name in "${SECRET_NAMES[@]}"; do
    if has_secret "$name" || $CHECK; then continue; fi
    describe "$name"
    # At a terminal, what the folder lacks is asked for.
    if [[ -n $SECRETS && (-e $SECRETS/$name || ! -d $SECRETS || ! -t 0) ]]; then
      file=$SECRETS/$name
      [[ -f $file && -r $file ]] || fail "the secret $file is missing or cannot be read; write it there, and run it again"
      find_reader
      verify "$name" <"$file"
      [ -z "$OBJECTION" ] || fail "the secret $file: $OBJECTION"
      [[ $(stat -Lc %a "$file") == *00 ]] || echo "note: other users may read $file: remove it when you are done"
      keep "$name" "$(<"$file")"
    elif [ -t 0 ]; then
      find_reader
      ask_for "$name"
    else
      fail "the host lacks the secret $name; name a folder with --secrets DIR, or run install.sh in a terminal, where it asks"
    fi
  done
  forget_reader
  check_usernames
}
# As for the daemon, two spellings of one name are one user. It alone sees the names that are sealed.
check_usernames() {
  local name user
  local -A seen=()
  for name in "${DAEMON_SECRETS[@]}"; do
    [[ $name == *-username ]] || continue
    user=${SECRET_VALUES[$name]:-$(cat "$CREDENTIALS/$name" 2>/dev/null || true)}
    user=${user//[[:space:]]/}
    [ -n "$user" ] || continue
    [ -z "${seen[${user,,}]:-}" ] || fail "$name is the same user as ${seen[${user,,}]}; each gateway needs a user name of its own"
    seen[${user,,}]=$name
  done
}

# put_secret FILE COMMAND...: what the command prints replaces the file, completely or not at all.
put_secret() {
  local file=$1 new
  shift
  new=$(mktemp "$CREDENTIALS/.$file.XXXXXX")
  if "$@" >"$new" && sync "$new" && mv -fT "$new" "$CREDENTIALS/$file"; then return 0; fi
  rm -f "$new"
  return 1
}
write_secret() { put_secret "$1" printf '%s\n' "${SECRET_VALUES[$1]}"; } # NAME: never in an argument of a program or in the environment
write_sealed() { put_secret "$1.cred" systemd-creds encrypt --name="$1" - -; } # NAME, from standard input
seal_secret() { # NAME
  printf '%s' "$(<"$CREDENTIALS/$1")" | write_sealed "$1"
  # Its time says when the value was stored, and the value is the same.
  touch -r "$CREDENTIALS/$1" "$CREDENTIALS/$1.cred"
  rm -f "$CREDENTIALS/$1"
}
seal_folder_copy() {
  (umask 077 && systemd-creds encrypt --name=folder "$FOLDER_COPY/keys.tar" "$FOLDER_COPY/keys.tar.cred")
  rm -f "$FOLDER_COPY/keys.tar"
}
drop_in_text() { # UNIT: all of its credentials again, the sealed ones as such
  local credential name
  printf '# Written by install.sh: some secrets are sealed.\n[Service]\nLoadCredential=\n'
  while IFS='=' read -r _ credential; do
    name=${credential%%:*}
    if [ -e "$CREDENTIALS/$name.cred" ]; then
      echo "LoadCredentialEncrypted=$name:$CREDENTIALS/$name.cred"
    else
      echo "LoadCredential=$credential"
    fi
  done < <(grep '^LoadCredential=' "$BUNDLE/files$UNITS/$1")
}
hand_over() { # UNIT DROP-IN SEALED NAME...: a unit's drop-in, where its secrets are sealed
  local unit=$1 file=$2 sealed=$3
  shift 3
  if $sealed && [ $# -gt 0 ]; then put_text "$file" "$(drop_in_text "$unit")"; else remove_file "$file"; fi
}
store_secrets() {
  local name sealed=$SEAL
  [ ${#SECRET_NAMES[@]} -gt 0 ] || return 0
  ensure_folder "$CREDENTIALS_MODE" "$CREDENTIALS_OWNER" "$CREDENTIALS"
  for name in "${SECRET_NAMES[@]}"; do [ ! -e "$CREDENTIALS/$name.cred" ] || sealed=true; done
  for name in "${SECRET_NAMES[@]}"; do
    has_secret "$name" || CODE="Secret $name" change "secret $name" write_secret "$name"
    if $sealed && [ ! -e "$CREDENTIALS/$name.cred" ]; then change "secret $name is sealed" seal_secret "$name"; fi
  done
  for name in "${SECRET_NAMES[@]}"; do
    [ -e "$CREDENTIALS/$name" ] || [ -e "$CREDENTIALS/$name.cred" ] || continue
    local file=$CREDENTIALS/$name
    [ -e "$file" ] || file=$file.cred
    [ "$(stat -c '%a %U:%G' "$file")" = "600 root:root" ] || change "mode of $file" set_mode 0600 root:root "$file"
  done
  if $sealed && [ -e "$FOLDER_COPY/keys.tar" ]; then change "the copy of the cluster's keys is sealed" seal_folder_copy; fi
  hand_over understudyd.service "$DROP_IN" "$sealed" "${DAEMON_SECRETS[@]}"
  hand_over understudy-alertmanager.service "$ALERT_DROP_IN" "$sealed" "${ALERT_SECRETS[@]}"
}
