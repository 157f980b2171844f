# shellcheck shell=bash disable=SC2154,SC2153,SC2016 # This shares its variables with engine-project.sh, and jq and awk have their own.
# For engine-agent.sh beside it: the steps by which `understudy cluster sync` gives one node the project of another. Sourced, not run.
#
# Where the project comes from:
#   describe          prints its rules, files, folders, images and published ports
#   pack              reads a plan, and prints the archive of its files
#   save IMAGE        prints that image
# Where it goes:
#   plan              reads a description, and prints what would change. It needs neither jq nor the project
#   receive           reads the archive into the store
#   load IMAGE        reads that image, and gives it no name yet
#   pull IMAGE        for one that is named by its digest, which only a registry can give it
#   place [running]   reads the description again, and puts all in place; where the project runs, only with that word
# On both:
#   report            renews the digests that the daemon publishes
#   settle            before a start: undoes a run that a crash has cut short
#
# Lines have fields, separated by tabs. A step that fails says why in its last line of errors.
#
# Only root may enter the store. It lies outside the project, where a build would copy a former .env into an image:
#   next/            the files that were received; beside it, next.files and next.images list them and the images
#   replaced/TIME/   the files that a run has replaced or removed
#   placing          exists while the project is between two versions, and lists what undoes that

STORE=/var/lib/understudy-sync/${GATEWAY%.gateway}
TRANSFER_SECONDS=1800

refuse() { echo "$1" >&2; exit 1; } # SENTENCE
lines_of() { sed -nE "s/^($1)\t//p" <<<"$2"; } # TAGS TEXT
with_parents() { awk '{ do print; while (sub(/\/[^\/]*$/, "")) }' | grep '^\./' | sort -u; }
is_absent() { [[ ! -e $1 && ! -L $1 ]] || [[ -d $1 && -z $(find "$1" -mindepth 1 -print -quit) ]]; } # PATH
is_wanted() { [[ -e ${run%.gateway}/wanted || -e ${run%.gateway}.gateway/wanted ]]; }

# ---- Where the project comes from

sync_describe() {
  local rules files images path
  has jq || refuse "jq is not installed"
  [ -x "$SUPERVISOR" ] || refuse "its packages are of an older version (run understudy cluster sync after the upgrade)"
  read_project || refuse "Compose cannot read $compose (docker compose config says why)"
  rules=$(project_rules)
  { files=$(counted_files "$rules") && files=$(with_digests "$files"); } ||
    refuse "the project mounts more than $FILES_MAX files of $FOLDER, or they keep changing"
  images=$(project_images) || refuse "Docker does not answer"
  path=$(sed -n 's/\tmissing$//p' <<<"$images" | xargs)
  [ -z "$path" ] || refuse "Docker lacks the image $path (pull or build it)"
  printf 'processor\t%s\nroot\t%s\n' "$(uname -m)" "$(stat -c '%a %u:%g' .)"
  awk '$0 != "" { print "rule\t" $0 }' <<<"$rules"
  awk '$0 != "" { print "file\t" $0 }' <<<"$files"
  awk '$0 != "" { print "image\t" $0 }' <<<"$images"
  { grep -vE '^(state|other)' <<<"$rules" | cut -f2; cut -f1 <<<"$files" | sed 's,/[^/]*$,,' | uniq; } | with_parents |
    while read -r path; do [[ ! -d $path || -L $path ]] || printf 'folder\t%s\n' "$path"; done
  lines_of seed "$rules" | while read -r path; do is_absent "$path" || printf 'seed\t%s\n' "$path"; done
  described '.project.services | to_entries[] | .key as $name | .value.ports[]? | (objects.published // strings) | "port\t\(.) (\($name))"'
}
sync_pack() {
  local plan path pruned=()
  plan=$(cat) && cd "${compose%/*}" || exit
  for path in "${state[@]}"; do [ ! -d "$path" ] || pruned+=(-o -samefile "$path"); done
  {
    lines_of 'Add|Replace|Mode|Folder' "$plan"
    lines_of Seed "$plan" | while read -r path; do
      find "$path" -ignore_readdir_race -regextype posix-extended \( -regex "$NEVER" "${pruned[@]}" \) -prune -o -type d,f,l -print
    done
  } | sort -u | {
    # A gateway that runs changes its files meanwhile. The other node checks all that count.
    tar --create --numeric-owner --no-recursion --ignore-failed-read --verbatim-files-from --files-from - || [ $? = 1 ]
  } | nice gzip -1
}
# By its id, because loading a name would replace the other node's image too early.
sync_save() { containers "$TRANSFER_SECONDS" save "$(containers 20 image inspect --format '{{.Id}}' "$1")" | nice gzip -1; } # IMAGE

# ---- Where it goes

plan_files() { # DESCRIPTION
  local files path
  while read -r path; do
    [ ! -L "$path" ] || refuse "${compose%/*}/${path#./} is a symbolic link here, and a folder there (move the link away)"
    [ -d "$path" ] || printf 'Folder\t%s\n' "$path"
  done < <(lines_of folder "$1")
  # A mount that the other node lacks may lie behind a link here.
  files=$(lines_of rule "$1" | while IFS=$'\t' read -r kind path; do
    [ "$(realpath -m -- "${path%/*}")" != "$(realpath -ms -- "$(pwd -P)/${path%/*}")" ] || printf '%s\t%s\n' "$kind" "$path"
  done)
  { files=$(counted_files "$files") && files=$(with_digests "$files"); } || refuse "the files in ${compose%/*} cannot be listed"
  awk -F'\t' 'NR == FNR { if ($1 != "") { mode[$1] = $2; digest[$1] = $3 }; next }
    $1 != "" { change = !($1 in mode) ? "Add" : digest[$1] != $3 ? "Replace" : mode[$1] != $2 ? "Mode" : ""; delete mode[$1]
      if (change != "") print change "\t" $1 }
    END { for (path in mode) print "Remove\t" path }' <(echo "$files") <(lines_of file "$1") | sort
  lines_of seed "$1" | while read -r path; do ! is_absent "$path" || printf 'Seed\t%s\n' "$path"; done
}
plan_images() { # DESCRIPTION
  local image digest own
  while IFS=$'\t' read -r image digest; do
    own=$(image_digest "$image") || refuse "Docker does not answer"
    if [[ $image == *@* ]]; then
      [ "$own" != missing ] || printf 'Pull\t%s\n' "$image"
    elif [ "$(lines_of processor "$1")" != "$(uname -m)" ]; then
      printf 'Foreign\t%s\n' "$image"
    elif [ "$own" != "$digest" ]; then
      printf 'Image\t%s\n' "$image"
    fi
  done < <(lines_of image "$1")
}
plan_changes() { # DESCRIPTION
  local path
  { containers 20 ps && { containers 20 compose version || has docker-compose || has podman-compose; }; } >/dev/null 2>&1 ||
    refuse "Docker with Compose is not installed, or does not answer"
  [ -e "$compose" ] || printf 'New\t%s\n' "$compose"
  ! is_wanted && [ ! -e "$unadopted" ] || printf 'Runs\t%s\n' "$compose"
  # Without the project's folder, any empty one shows what is missing.
  if [ -d "${compose%/*}" ]; then cd "${compose%/*}" || exit; else path=$(mktemp -d) && cd "$path" && trap 'rmdir "$PWD"' EXIT || exit; fi
  plan_files "$1"
  plan_images "$1"
  lines_of $'rule\tother' "$1" | while read -r path; do [ -e "$path" ] || printf 'Lacks\t%s\n' "$path"; done
}
sync_plan() { plan_changes "$(cat)"; }

discard_received() { rm -rf "$STORE"/next{,.files,.images}; }
sync_receive() {
  { has rsync && has jq; } || refuse "rsync or jq is not installed (run understudy cluster apply)"
  discard_received
  install -d -m 0700 "${STORE%/*}" "$STORE" "$STORE/next" && : >"$STORE/next.images" || exit
  tar --extract --gzip --verbose --quoting-style=literal --numeric-owner -C "$STORE/next" >"$STORE/next.files" ||
    { discard_received; refuse "the files have not arrived whole (is the disk of $STORE full?)"; }
  [[ ! -f $STORE/next/.env || -L $STORE/next/.env ]] || without_marked_line -i "$STORE/next/.env"
}
sync_load() { # IMAGE
  local id
  id=$(gunzip | containers "$TRANSFER_SECONDS" load | grep -oE 'sha256:[0-9a-f]{64}$' | tail -n 1) ||
    { discard_received; refuse "the image $1 has not arrived whole (is Docker's disk full?)"; }
  printf '%s\t%s\n' "$1" "$id" >>"$STORE/next.images"
}
sync_pull() { containers "$TRANSFER_SECONDS" pull "$1"; } # IMAGE

# Whether the store has just what the plan needs, as it was described.
is_received() { # DESCRIPTION PLAN
  local image id files
  files=$(cd "$STORE/next" && files=$(counted_files $'all\t.') && with_digests "$files") || return
  awk -F'\t' 'FILENAME == ARGV[1] { needed[$0]; next } FILENAME == ARGV[2] { received[$0]; next }
    $1 in needed && !($0 in received) { exit 1 }' <(lines_of 'Add|Replace|Mode' "$2") <(echo "$files") <(lines_of file "$1") || return
  for image in $(lines_of Image "$2"); do
    id=$(awk -F'\t' -v image="$image" '$1 == image { print $2 }' "$STORE/next.images")
    grep -qxF "image"$'\t'"$image"$'\t'"$(image_digest "$id")" <<<"$1" || return
  done
}
copy_listed() { rsync -lptgo --dirs --numeric-ids --ignore-times --no-implied-dirs --files-from=- "$1/" "$2/"; } # FROM TO
# Prints what undoes the plan, after it has copied the files that will go.
keep_former() { # PLAN FOLDER-FOR-THEM
  local path image
  printf 'folder\t%s\nkept\t%s\n' "$PWD" "$2"
  { sed 's,/$,,' "$STORE/next.files"; lines_of Remove "$1"; } | sort -ru | while read -r path; do
    if [[ -f $path || -L $path ]]; then printf 'former\t%s\n' "$path"
    elif [[ ! -d $path || ! -d $STORE/next/$path ]]; then printf 'added\t%s\n' "$path"; fi
  done
  cut -f1 "$STORE/next.images" | while read -r image; do
    printf 'image\t%s\t%s\n' "$image" "$(containers 20 image inspect --format '{{.Id}}' "$image" 2>/dev/null | xargs)"
  done
}
put_in_place() { # PLAN
  local image id
  lines_of Remove "$1" | xargs -r -d '\n' rm -f -- && sed 's,/$,,' "$STORE/next.files" | copy_listed "$STORE/next" . || return
  while IFS=$'\t' read -r image id; do containers 20 tag "$id" "$image" || return; done <"$STORE/next.images"
}
# The caller holds the lock.
undo_placing() (
  local undo image id
  [ -e "$STORE/placing" ] || exit 0
  undo=$(<"$STORE/placing") && cd "$(lines_of folder "$undo")" || exit
  lines_of added "$undo" | xargs -r -d '\n' rm -fd --
  lines_of former "$undo" | copy_listed "$(lines_of kept "$undo")" . && containers 20 ps >/dev/null || exit
  lines_of image "$undo" | while IFS=$'\t' read -r image id; do
    if [ -n "$id" ]; then containers 20 tag "$id" "$image"; else containers 20 rmi "$image"; fi >/dev/null
  done
  sync --file-system . && rm "$STORE/placing"
)
# Before each start and each report: ends what a crash has left between two versions, or waits for a run that is just there.
settle_project() { [ ! -e "$STORE/placing" ] || { flock --wait 30 6 && undo_placing; } 6<"$STORE"; }
give_up() { undo_placing; refuse "$1"; } # SENTENCE

sync_place() { # [running]
  local description plan undo kept mode owner name project key
  description=$(cat) kept=$STORE/replaced/$(date -u +%Y%m%dT%H%M%S.%3NZ)
  trap discard_received EXIT
  { exec 6<"$STORE" && flock --wait 30 6 && undo_placing; } || refuse "an earlier run cannot be undone (see $STORE/placing)"
  plan=$(plan_changes "$description") || exit
  is_received "$description" "$plan" || refuse "the project has changed since the plan was made"
  read -r mode owner < <(lines_of root "$description")
  [ -e "$compose" ] || { mkdir -p "${compose%/*}" && chown "$owner" "${compose%/*}" && chmod "$mode" "${compose%/*}"; }
  { cd "${compose%/*}" && mkdir -p "$kept" && undo=$(keep_former "$plan" "$kept") && lines_of former "$undo" | copy_listed . "$kept" &&
    echo "$undo" >"$STORE/placing.next" && sync --file-system "$STORE"; } || refuse "the former files cannot be kept in $kept"
  # A start writes its own file before it checks for this one, so one of the two sees the other.
  mv "$STORE/placing.next" "$STORE/placing" && sync "$STORE" || exit
  [ "${1:-}" = running ] || ! is_wanted || { rm "$STORE/placing"; refuse "it has begun to lead since the plan was made"; }
  put_in_place "$plan" || give_up "the files or images could not be put in place"
  (read_project) || give_up "Compose could not read the new project, which may need a file outside ${compose%/*} or a newer Compose"
  sync --file-system . && rm "$STORE/placing" && sync "$STORE" || exit
  rmdir "$kept" 2>/dev/null || printf 'Kept\t%s\n' "$kept"
  bash "$HERE/engine-agent.sh" "$GATEWAY" volumes </dev/null | while read -r name project key; do
    containers 20 volume create --label "com.docker.compose.project=$project" --label "com.docker.compose.volume=$key" "$name" >/dev/null
  done
}

sync_settle() { settle_project; }
sync_report() { settle_project; write_digests "$@"; } # OPTION of flock...
