#!/bin/bash
# Stands for docker, docker-compose or systemctl, and lets ProgramCalls answer.
# The first line avoids env, so the process keeps that program's name.
[[ ${0##*/} != docker || $1 != compose ]] || exec "${0%/*}/docker-compose" "${@:2}"
exec 3<>"/dev/tcp/127.0.0.1/$(<"${0%/*}/port")"
printf '%s\0' "$(($# + 1))" "${0##*/}" "$@" >&3
while IFS= read -r -d '' -u 3 message; do
  case $message in
    alive) printf . >&3 ;;
    'print '*) printf %s "${message#* }" ;;
    'exit '*) exit "${message#* }" ;;
  esac
done
exit 1
