#!/usr/bin/env bash
# Asks docker compose what the service `gateway` receives in each case of compose-answers.jsonl, and writes its answers into that file.
# ComposeAnswersTest compares `understudy cluster import` with them. To add a case, add a line with "files", and run this script.
#
#   record-compose-answers.sh [COMMAND...]     default: docker compose. Needs jq, and no Docker daemon
#
# Set VERSION for a build of compose that calls its version "dev".
set -euo pipefail

ANSWERS=${ANSWERS:-$(dirname "$0")/compose-answers.jsonl}
[ $# -gt 0 ] || set -- docker compose
WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT

# The answer is null if compose refuses the files. Compose prints each $ twice.
answer() { # CASE COMMAND...
  local case=$1 name config
  shift
  rm -rf "$WORK/case" && mkdir "$WORK/case"
  while read -r name; do
    jq -j --arg name "$name" '.files[$name]' <<<"$case" >"$WORK/case/$name"
  done < <(jq -r '.files | keys[]' <<<"$case")
  config=$(cd "$WORK/case" && env -i PATH="$PATH" HOME="$HOME" "$@" config --format json 2>/dev/null </dev/null) || config=null
  jq -c --argjson config "$config" '{files, answer: ($config.services.gateway | if . == null then null else {
    environment: (.environment // {} | map_values(select(. != null) | gsub("\\$\\$"; "$"))),
    ports: (.ports // [] | map(select(.published and .protocol == "tcp") | {(.target | tostring): .published}) | add // {})
  } end)}' <<<"$case"
}

version=${VERSION:-$("$@" version --short)}
jq -cn --arg version "$version" '{compose: $version}' >"$WORK/answers"
while read -r case; do
  answer "$case" "$@"
done < <(jq -c 'select(.files)' "$ANSWERS") >>"$WORK/answers"
cp "$WORK/answers" "$ANSWERS"
