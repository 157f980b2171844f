#!/usr/bin/env bash
# Plays Docker for ProjectSyncTest. An image is a file whose digest is its id, and a name is a link to it. The compose file is written as
# Compose prints it; as there, its variables come from .env and the environment, and env_file is merged and no longer named.
# While the file "full" exists, it is Docker 29 with a full disk: an image loads, and gives no container.
set -eo pipefail
STORE=/var/lib/docker
[ -d $STORE/kept ] || mkdir -p $STORE/{names,kept}
image() { realpath -e "$STORE/names/${1//\//_}" 2>/dev/null || realpath -e "$STORE/$1"; }
[ ! -x "$STORE/before-$1" ] || "$STORE/before-$1"
[ ! -e $STORE/version ] || read -r version <$STORE/version
case " $* " in
  *' version '*) echo "Docker Compose version ${version:-2.26.1}" ;;
  *' config --format json '*)
    [[ $* =~ -f\ (/[^ ]*/compose.yaml) ]] && file=${BASH_REMATCH[1]} || file=compose.yaml
    # shellcheck source=/dev/null disable=SC2034 # jq reads it.
    set -a && . ./.env && [[ $(<compose.yaml) =~ \"env_file\":\ \"([^\"]+) ]] && MORE=$(<"${BASH_REMATCH[1]}")
    jq --arg version "${version:-}" --arg line "$*" '.services.trader |= (del(.env_file) | .environment.MORE = env.MORE)
      | .services |= with_entries(select(.value.profiles == null or ($line | test("--profile"))))
      | .["x-printed-by"] = $version | walk(if type == "string" then gsub("\\$\\{(?<name>\\w+)\\}"; env[.name]) else . end)' "$file" ;;
  ' image inspect --format {{.Id}} '*) file=$(image "$5") && echo "${file##*/}" ;;
  ' image inspect '*) file=$(image "$5") && cat "$file" ;;
  ' save sha256:'*) cat "$STORE/$2" ;;
  ' load ') cat >$STORE/new; id=sha256:$(sha256sum <$STORE/new | cut -c1-64); mv $STORE/new "$STORE/$id"; echo "Loaded image ID: $id" ;;
  ' tag '*' understudy-kept/'*) ln -sf "$(image "$2")" "$STORE/kept/${3#*/}" ;;
  ' images '*) find $STORE/kept -name "${4#*/}:*" -printf 'understudy-kept/%f\n' ;;
  ' rmi --no-prune '*) rm "$STORE/kept/${3#*/}" ;;
  ' image prune ') find $STORE/sha256:* | grep -vxFf <(find $STORE/{names,kept} -type l -printf '%l\n') | xargs -r rm || true ;;
  ' tag '*) ln -sf "$(image "$2")" "$STORE/names/${3//\//_}" ;;
  ' rmi '*) rm "$STORE/names/${2//\//_}" ;;
  ' create '*) [ ! -e $STORE/full ] || { echo 'no space left on device' >&2; exit 1; }; touch $STORE/container; echo container ;;
  ' rm --volumes container ') rm $STORE/container ;;
  ' volume inspect '*) ls -d "$STORE/volumes/${*: -1}/_data" ;;
  ' volume create '*) mkdir -p "$STORE/volumes/${*: -1}/_data" ;;
  ' ps '*) ;;
  *) exit 1 ;;
esac
