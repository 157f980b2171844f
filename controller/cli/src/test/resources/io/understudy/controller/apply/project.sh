#!/usr/bin/env bash
# Makes the owner's project of ProjectSyncTest in /srv/trading.
set -e
mkdir -p /srv/trading && cd /srv/trading
mkdir -p strategy/__pycache__ app/.git state logs jts/user
cat >compose.yaml <<'END'
{"name": "trading", "volumes": {"db": {"name": "trading_db"}}, "services": {
  "ib-gateway": {"image": "ibga", "ports": [{"target": 4000, "published": "4000"}],
    "volumes": [{"type": "bind", "source": "/srv/trading/jts", "target": "/home/ibg_settings"}]},
  "trader": {"image": "me/trader", "restart": "always", "env_file": "trader.vars", "ports": [{"target": 80, "published": "5000"}],
    "environment": {"PASSWORD": "${PASSWORD}", "IB_HOST": "${UNDERSTUDY_RELAY_HOST}", "EPOCH": "${UNDERSTUDY_EPOCH}"},
    "volumes": [
      {"type": "bind", "source": "/srv/trading/strategy", "target": "/strategy", "read_only": true},
      {"type": "bind", "source": "/srv/trading/app", "target": "/app"},
      {"type": "bind", "source": "/srv/trading/state", "target": "/app/state"},
      {"type": "bind", "source": "/srv/trading/logs", "target": "/logs"},
      {"type": "bind", "source": "/srv/shared", "target": "/shared", "read_only": true},
      {"type": "volume", "source": "db", "target": "/data"}]}}}
END
echo PASSWORD=hunter2 >.env
echo SIZE=1 >trader.vars
mkdir /srv/shared
for file in strategy/{weights.bin,'old one.py',__pycache__/a.pyc} app/{main.py,config.json,fills.json,.git/HEAD} state/book.yaml \
  logs/{run.log,report.html} jts/{jts.ini,user/ibg.xml,user/autorestart} notes.md /srv/shared/a.py; do
  echo 1 >"$file"
done
ln -s weights.bin strategy/current
chmod 600 .env; chmod 770 logs; chmod 750 . app/main.py
build ibga 1; build me/trader 1
