#!/bin/sh
# migrate.sh COLUMN: in the trader's container, adds that column, fills it 15 s later, and then places one order.
set -eu
psql=$(echo /usr/lib/postgresql/*/bin/psql)
"$psql" -h db -U postgres -Xq -v ON_ERROR_STOP=1 -c "alter table orders add column $1 int" \
  -c 'select pg_sleep(15)' -c "alter table orders alter $1 set default 0" -c "update orders set $1 = number"
# A new gateway offers used order ids again, so each job is another client.
JOB_CLIENT=$(($(date +%s) % 9000 + 100)) node /opt/trader.cjs ib-gateway:4000 job
