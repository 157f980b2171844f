#!/usr/bin/env bash
# engine-rules.sh FOLDER CLUSTER NODE GATEWAY=FILE...
# Copies the engines' alert rules to the folder that Prometheus loads. Prometheus does not start with a broken file, so only a checked copy
# gets there. Otherwise the last good copy stays, and a recording rule raises EngineRulesBroken.
set -euo pipefail

folder=$1 cluster=$2 node=$3
shift 3
readonly BYTES_MAX=262144

sound() { timeout 20 promtool check rules "$1" >&2; } # FILE

take() { # FILE COPY
  if [ ! -f "$1" ] || [ ! -r "$1" ]; then
    echo "$1 is missing, or not every user can read it; home folders are hidden from Prometheus" >&2
    return 1
  fi
  head -c $((BYTES_MAX + 1)) "$1" >"$folder/new" || return 1
  if (($(stat -c %s "$folder/new") > BYTES_MAX)); then
    echo "$1 has more than $BYTES_MAX bytes" >&2
    return 1
  fi
  sound "$folder/new" && mv "$folder/new" "$2"
}

report() { # GATEWAY
  cat >"$folder/new" <<RULE
groups:
  - name: understudy-engine-rules-$1
    rules:
      - record: understudy:engine_rules_broken
        expr: vector(1)
        labels: {cluster: "$cluster", node: "$node", gateway: "$1"}
RULE
  mv "$folder/new" "$folder/$1.broken.yml"
}

mkdir -p "$folder"
for copy in "$folder"/*.yml; do
  [[ " $* " == *" $(basename "$copy" .yml)="* ]] || rm -f "$copy"
done
for pair; do
  gateway=${pair%%=*} file=${pair#*=}
  copy=$folder/$gateway.yml
  take "$file" "$copy" && continue
  echo "Did not load the alert rules of the engine gateway=$gateway file=$file" >&2
  # A newer Prometheus may refuse what an older one took.
  [ ! -e "$copy" ] || sound "$copy" || rm "$copy"
  report "$gateway"
done
