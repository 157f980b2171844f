#!/usr/bin/env bash
# Plays Docker for the engine's agent. The file project.json is what Compose resolves.
# The file containers has NAME|STATUS|EXIT|POLICY|SERVICE|FILES|STARTED for each, and networks has its name and its options.
cd "${0%/*}" || exit
files=compose.yaml
[[ ! $* =~ [^\ ]*/override.yaml ]] || files+=,${BASH_REMATCH[0]}
case " $* " in
  *' version '*) echo 'Docker Compose version 2.26.1' ;;
  *' config --format json '*) cat project.json ;;
  *' up '*'--no-deps '*)
    all=$*; echo "up --no-deps${all##*--no-deps}" >>calls
    for service in ${all##*--no-deps}; do sed -i "/^.$service|/s/exited/running/" containers; done ;;
  *' up '*)
    all=$* now=$(date -u +%FT%T.%NZ); echo "up${all##* never}" >>calls
    sed -i -E '/^.(migrate|trader)\|/d' containers
    printf '%s\n' "/migrate|exited|0|no|migrate|$files|$now" "/trader|running|0|no|trader|$files|$now" >>containers ;;
  ' network ls '*) cut -d' ' -f1 networks ;;
  ' network inspect '*) grep -s "^$3" networks ;;
  ' network rm '*) [ ! -e occupied ] && : >networks ;;
  ' network create '*) [ ! -s networks ] && echo "${*: -1} \"${4#*=}\" ${*:5:4}" >networks ;;
  ' volume '*) exit 1 ;;
  ' image inspect --format {{.Id}} {{.Config.User}} '*) [ ! -e pruned ] && echo "sha256:1 $([ ! -e user ] || cat user)" ;;
  ' run '*' --entrypoint id '*) echo id >>calls; echo 'uid=4242(ibg) gid=4243(ibg) groups=4243(ibg)' ;;
  ' image '*) [[ ! -e pruned && ! -e lacks-${*: -1} ]] ;;
  ' compose '*' stop '*) sed -i -E '/^.(trader|migrate)/s/running/exited/' containers ;;
  ' ps '*) cut -d'|' -f1 containers ;;
  ' inspect '*)
    jq -Rn --arg folder "${PWD%/bin}/opt/engine" '[inputs | split("|") | {Id: .[0], Name: .[0],
      State: {Status: .[1], ExitCode: (.[2] | tonumber), StartedAt: .[6]}, HostConfig: {RestartPolicy: {Name: .[3]}},
      Config: {Labels: ({service: .[4], "project.config_files": .[5], "project.working_dir": $folder}
        | with_entries(.key |= "com.docker.compose." + .))}}]' containers ;;
  ' update '*) sed -i "/^.$3|/s/|always|/|no|/" containers ;;
  *) exit 1 ;;
esac
