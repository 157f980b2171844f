# shellcheck shell=bash disable=SC2154,SC2153,SC2016,SC2034 # It shares variables with engine-sync.sh, and jq and awk have their own.
# For engine-agent.sh beside it: what the owner's compose project consists of, and the digests by which nodes compare it. Sourced, not run.
#
# A rule is a kind and a path in the project's folder, which begins with a dot:
#   source   a file that Compose reads, or a link on the way to a mount
#   all      what services only read: each file counts
#   named    a folder that a service may write to: only the files count that are named like code or settings
#   seed     what the gateway writes: it never counts, and goes only to a node that lacks it
#   data     what other services write: a node gets only the empty folder
#   state    what the copier moves
#   folder   the context of a build, without which older versions of Compose refuse the project
# The kind "other" has the whole path of something that the project uses, and that is neither compared nor copied.

FINGERPRINT_KEY=/etc/understudy/tls/fingerprint.key
FILES_MAX=100000
CODE_NAMES='[.](py|[cm]?js|ts|sh|rb|pl|php|lua|[rR]|jl|go|rs|java|jar|cs|dll|so|sql|html|css|j2|tmpl|ya?ml|toml|ini|conf|cfg|env)$'
SETTINGS_NAMES='(config|settings|param|strateg|dashboard)[^/]*(/[^/]*)?[.]json$'
WRITTEN_NAMES='[.](db|sqlite3?|duckdb|log|out|csv|jsonl?|xml|pkl|pickle|parquet|pid|lock)$|/jts[.]ini$'
DATA_TARGETS='^/var/(lib|log|cache)(/|$)|[/._-](data|logs?|cache|tmp)/?$'
# The file autorestart is the token of one node's session. The last pattern keeps each path on one line.
NEVER='.*/([.]git|__pycache__|autorestart|[^/]*[.](pyc|log|ibgzenc)|[^/]*[[:cntrl:]\][^/]*)'

# By which the supervisor attaches its override to the owner's folder. Each node does that for itself, so neither counts.
OVERRIDES=/var/lib/understudy-compose
# A space before the line says that the owner's last line had no line break.
without_marked_line() {
  perl -0777 -pe 'my $line = qr{COMPOSE_FILE=.*/understudy-compose/[^/\n]+/override\.yaml"?};
    s/\n $line\n\z//; s/^ ?$line(\r?\n|\z)//mg' "$@"
}

# From the agent's configuration.
run='' compose='' gateway_service='' unadopted='' state=()

sum() { sha256sum | cut -c1-64; }
has() { command -v "$1" >/dev/null; }
is_own_gateway() { [[ $GATEWAY == *.gateway ]]; }
within_folder() { [[ $1/ == "$2"/* ]]; } # PATH FOLDER
moves() { local folder; for folder in "${state[@]}"; do ! within_folder "$1" "$folder" || return 0; done; return 1; } # PATH
within() { env -u INVOCATION_ID BY_UNDERSTUDY=yes timeout --foreground "$@"; } # SECONDS COMMAND...
containers() { within "$1" "$(has docker && echo docker || echo podman)" "${@:2}"; } # SECONDS ARGUMENT...
described() { jq -r "$@" <<<"$DESCRIBED"; } # OPTION... FILTER
# Enters the project's folder, and asks the supervisor what Compose resolves, which may contain secrets. It belongs in a subshell.
read_project() {
  FOLDER=${compose%/*}
  cd "$FOLDER" 2>/dev/null && DESCRIBED=$(bash "$HERE/engine-agent.sh" "$GATEWAY" describe 2>/dev/null </dev/null)
}

# ---- Files

is_written() { [[ $1 =~ $WRITTEN_NAMES && ! ${1#"$FOLDER"} =~ $SETTINGS_NAMES ]]; } # PATH
is_excepted() { # PATH
  local pattern
  while read -r pattern; do
    [[ $pattern == /* ]] || pattern="*/$pattern"
    # shellcheck disable=SC2053 # It is a pattern.
    [[ $1/ != $pattern/* ]] || return 0
  done < <(sed -n 's/^except //p' "$HERE/state-${GATEWAY%.gateway}.conf" 2>/dev/null)
  return 1
}
rule() { # KIND PATH
  local path=$2 root real
  root=$(pwd -P) real=$(realpath -m -- "$2")
  # The state may be the whole folder, except for Compose's files and the gateway's.
  if [ "$1" != state ] && moves "$real" && ! { [[ $1 =~ source|seed ]] && is_excepted "$real"; }; then return; fi
  if within_folder "$real" "$root"; then
    printf '%s\t.%s\n' "$1" "${real#"$root"}"
    [[ $1 != data || ! -f $real ]] || printf 'other\t%s\n' "$real"
  elif [[ ! $1 =~ state|folder && -e $real ]]; then
    printf 'other\t%s\n' "$real"
  fi
  while [[ $path == "$FOLDER"/?* ]]; do
    real=$(realpath -m -- "${path%/*}")
    if [ -L "$path" ] && within_folder "$real" "$root"; then printf 'source\t.%s/%s\n' "${real#"$root"}" "${path##*/}"; fi
    path=${path%/*}
  done
}
kind_of_mount() { # SERVICE PATH TARGET MODE
  if [[ $4 == ro ]] || { [ -f "$2" ] && ! is_written "$2"; }; then echo all
  elif [ "$1" = - ]; then echo seed
  elif [[ -f $2 || $3 =~ $DATA_TARGETS ]]; then echo data
  else echo named; fi
}
# What Compose resolves no longer names the files of env_file, include and extends. So each word counts that is the path of a file.
files_named_in() { # FILE
  local word path
  [[ -f $1 && -z ${SEEN[$1]:-} && $(readlink "$1") != "$OVERRIDES"/* ]] || return 0
  SEEN[$1]=yes
  rule source "$1"
  [[ $1 =~ [.]ya?ml$ ]] || return 0
  while read -r word; do
    [[ $word != *'*'* || $word == *env* ]] || continue
    for path in "${1%/*}"/$word; do
      [ ! -f "$path" ] || is_written "$path" || files_named_in "$(realpath -ms -- "$path")"
    done
  done < <({ echo .env; sed -E 's/(^| )#.*//; s/[$][{][^}]*[}]|[$]\w+/*/g' "$1" | grep -oE '[[:alnum:]_./*+@-]+'; } | grep -v ^/ | sort -u)
}
project_rules() {
  local service path target mode kind
  local -A SEEN=()
  {
    while read -r path; do files_named_in "$(realpath -ms -- "$path")"; done < <(described '.files[], (.env_files | split(",")[])')
    # Compose takes these by itself, so one that was deleted here must not stay on another node.
    for path in "$FOLDER"/.env "$FOLDER"/{,docker-}compose.override.y{,a}ml "${compose%.*}".override.y{,a}ml; do
      if [[ $(readlink "$path") == "$OVERRIDES"/* ]]; then printf 'source\t./%s\n' "${path##*/}"; continue; fi
      [ -e "$path" ] || rule source "$path"
    done
    for path in "${state[@]}"; do rule state "$path"; done
    described '.binds[] | @tsv' | while IFS=$'\t' read -r service path target mode; do
      rule "$(kind_of_mount "$service" "$path" "$target" "$mode")" "$(realpath -ms -- "$path")"
    done
    described '.project | ((.secrets, .configs)[]?.file | strings | "all \(.)"),
      ((.services[], .gateway).build.context? | strings | select(startswith("/")) | "folder \(.)")' | while read -r kind path; do
      rule "$kind" "$(realpath -ms -- "$path")"
    done
  } | sort -u
}
# Prints PATH, "MODE UID:GID", "SIZE TIME" and the target of a link, for each file here that counts.
counted_files() { # RULES
  local kind path roots=() pruned=()
  while IFS=$'\t' read -r kind path; do
    if [[ $kind =~ source|all|named && (-e $path || -L $path) ]]; then roots+=("$path"); fi
    if [[ $kind =~ seed|data|state && -d $path && $path != . ]]; then pruned+=(-o -samefile "$path"); fi
  done <<<"$1"
  [ ${#roots[@]} -gt 0 ] || return 0
  pruned+=(-o -lname "$OVERRIDES/*")
  # The supervisor may have made .env for its line alone.
  if [[ -f .env && $PWD -ef ${compose%/*} ]] && compgen -G "$OVERRIDES/${GATEWAY%.gateway}*/made-env" >/dev/null; then
    [ -n "$(without_marked_line .env)" ] || pruned+=(-o -path ./.env)
  fi
  find "${roots[@]}" -ignore_readdir_race -regextype posix-extended \( -regex "$NEVER" "${pruned[@]}" \) -prune -o \
    \( -type f -o -type l \) -printf '%p\t%m %U:%G\t%s %C@\t%l\n' |
    awk -F'\t' -v names="$CODE_NAMES|$SETTINGS_NAMES" -v most="$FILES_MAX" 'NR == FNR { kinds[$2] = kinds[$2] " " $1; next }
      { nearest = written = ""; path = $1
        do { if (path in kinds) {
          if (nearest == "" && kinds[path] ~ /all|named/) nearest = kinds[path]
          if (kinds[path] ~ /seed|data|state/) written = "yes"
        } } while (sub(/\/[^\/]*$/, "", path))
        if (($1 in kinds && kinds[$1] ~ /source/) || (!written && (nearest !~ /named/ || $1 ~ names))) { print; if (++count > most) exit 1 }
      }' <(echo "$1") - | sort -u
}
# Prints PATH, "MODE UID:GID" and a digest of the contents, or the target of a link.
with_digests() { # what counted_files has printed
  local sums
  sums=$(awk -F'\t' '$1 != "" && $4 == "" { print $1 }' <<<"$1" | xargs -r -d '\n' nice sha256sum) || return
  [[ ! -f .env || -L .env ]] || sums+=$'\n'"$(without_marked_line .env | sum)  ./.env"
  awk -F'\t' -v OFS='\t' 'NR == FNR { sums[substr($0, 67)] = substr($0, 1, 64); next }
    $1 != "" { print $1, $2, ($4 == "" ? sums[$1] : "-> " $4) }' <(echo "$sums") - <<<"$1"
}
# Owners and modes are no part of a version. The files are read again only after a change.
files_digest() { # RULES
  local files stamp known='' digest=''
  files=$(counted_files "$1") && stamp=$(sum <<<"$files") || return
  cut -f1 <<<"$files" | note_inputs
  [ ! -e "$run/files" ] || read -r known digest <"$run/files"
  [ "$known" = "$stamp" ] || { digest=$(with_digests "$files" | cut -f1,3 | sum) && echo "$stamp $digest" >"$run/files"; } || return
  echo "$digest"
}

# ---- Images

# By layers and settings, because the id of an image also depends on Docker's store.
image_digest() { # IMAGE: prints that, or "missing"
  local shown format='{{.RootFS.Layers}}{{.Config.Entrypoint}}{{.Config.Cmd}}{{.Config.Env}}'
  shown=$(containers 20 image inspect --format "$format" "$1" 2>/dev/null) || { [ $? = 1 ] && echo missing; return; }
  sha256sum <<<"$shown" | cut -c1-8
}
# Prints NAME and the digest or "missing" for each image. Fails if Docker does not answer.
project_images() {
  local image digest
  containers 20 ps >/dev/null 2>&1 || return
  for image in $(described '.images[]'); do
    digest=$(image_digest "$image") || return
    printf '%s\t%s\n' "$image" "$digest"
  done
}

# ---- What the daemon publishes

# Reads paths, and lists them with their folders. The supervisor asks for new digests when one of these has changed.
note_inputs() {
  awk '/^\// { print; next } NF { do print; while (sub(/\/[^\/]*$/, "")) }' | sort -u |
    awk -v folder="$FOLDER" '{ print (/^\// ? "" : folder "/") $0 }' >>"$run/project.inputs"
}
# Without the nodes' key, a digest would let its reader try passwords. Nodes with different keys have no basis in common.
sealed() { { cat "$FINGERPRINT_KEY"; echo "$1"; } | sha256sum | cut -c1-"$2"; } # TEXT LENGTH
digest_word() { # KIND BASIS TEXT
  printf '%s/%s=%s ' "$(! is_own_gateway || echo gateway-)$1" "$(sealed "basis $2" 6)" "$(sealed "digest $3" 12)"
}
# Prints KIND/BASIS=DIGEST for all that is known. Two nodes compare each kind on the first basis that both have.
project_digests() (
  local rules text program
  # A Compose that is only slow says nothing about the project.
  SECONDS=0
  : >"$run/project.inputs"
  read_project || { ((SECONDS >= 4)) || digest_word settings text unreadable; exit 0; }
  rules=$(project_rules)
  # What services write changes all the time.
  awk -F'\t' '$1 !~ /state|data|seed|other/ { print $2 }' <<<"$rules" | note_inputs
  read -r -a program < <(described .program)
  # Versions of Compose print the same project differently, so their nodes compare the text of its files.
  digest_word settings "$(within 20 "${program[@]}" version 2>/dev/null)" "$(described --sort-keys .project)"
  text=$(counted_files "$(grep ^source <<<"$rules")") && text=$(with_digests "$text" | cut -f1,3) && digest_word settings text "$text"
  text=$(project_images) && digest_word images "$(uname -m)" "$text"
  text=$(files_digest "$(grep -v ^source <<<"$rules")") && digest_word files contents "$text"
  exit 0
)
# Also of a gateway that has a project of its own.
write_digests() {
  local gateway=$HERE/engine-$GATEWAY.gateway.conf next=$run/project.$BASHPID
  umask 077
  [ -s "$FINGERPRINT_KEY" ] && has jq || return 0
  (umask 022 && mkdir -p "$run") && exec 8>"$run/project.lock" && flock "$@" 8 || return
  {
    [ -z "$compose" ] || project_digests
    if [ -z "$gateway_service" ] && grep -qs '^compose=.' "$gateway"; then
      bash "$0" "$GATEWAY.gateway" sync report && cat "$run.gateway/project"
    fi
  } >"$next" && mv "$next" "$run/project"
} 2>/dev/null # OPTION of flock...
