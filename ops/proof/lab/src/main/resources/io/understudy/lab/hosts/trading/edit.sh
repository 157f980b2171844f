#!/bin/sh
# In the project's folder, as its owner: the edits of the steps "versions". A checkout commits each under its name.
#
#   edit.sh migration VERSION   the trader needs a new column, which the job migrate adds. It gets a health check and a file of limits
#   edit.sh broken VERSION      it needs a column that no job adds. The compose file changes too
#   edit.sh next VERSION        it needs the first column
#   edit.sh ledger              a second PostgreSQL, with a named volume
set -eu

version() { # NUMBER COLUMN
  echo "$1" >trader/version
  echo "$2" >trader/column
}

add_service() { # its lines on standard input
  service=$(cat)
  text=$(service=$service awk '/^volumes:$/ { print ENVIRON["service"] } { print }' compose.yaml)
  printf '%s\n' "$text" >compose.yaml
}

migration() {
  # Without its column at the start, it runs and places no order. So a migration that comes too late does not help.
  cat >trader/start.sh <<'END'
trap exit TERM
ask() { /usr/lib/postgresql/*/bin/psql -h db -U postgres -Xqc "$1"; }
until ask 'select 1'; do sleep 1; done
ask "select $(cat /column) from orders limit 0" && exec "$@"
while :; do sleep 1; done
END
  # It fails if it runs twice, or in the former image.
  cat >trader/migrate.sh <<'END'
exec /usr/lib/postgresql/*/bin/psql -h db -U postgres -Xqc "alter table orders add column $(cat /column) int"
END
  echo 'COPY column start.sh migrate.sh /' >>trader/Dockerfile
  mkdir limits
  echo '{"shares": 1000}' >limits/risk.json
  check='{test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/8000"], interval: 2s, timeout: 20s, retries: 3, start_period: 30s}'
  sed -i -e 's|"./state:/state"|"./limits:/limits:ro", &|' \
    -e "s|^    command: \(node /opt/trader.cjs .*\)|    command: sh /start.sh \1\n    healthcheck: $check|" compose.yaml
  add_service <<'END'
  migrate:
    profiles: [tools]
    image: algo-trader-engine
    command: sh /migrate.sh
    volumes: ["/usr:/usr:ro"]
END
}

case $1 in
  migration) migration; version "$2" note ;;
  broken) version "$2" absent; sed -i 's/^  engine:$/&\n    labels: [column=absent]/' compose.yaml ;;
  next) version "$2" note ;;
  ledger)
    sed -n '/^  db:$/,/retries/{ s/^  db:/  ledger:/; s/"db:/"ledger:/; p; /retries/q; }' compose.yaml | add_service
    echo '  ledger:' >>compose.yaml
    ;;
  *) exit 2 ;;
esac
if [ -d .git ]; then
  git add --all
  git -c user.name=owner -c user.email=owner@localhost commit --quiet --message "$1"
fi
