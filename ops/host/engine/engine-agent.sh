#!/usr/bin/env bash
# Starts root's agent for the trading engine of one gateway, or as GATEWAY.gateway for the user's own IB Gateway. What it starts and stops
# comes only from engine-GATEWAY.conf beside it.
#
#   engine-agent.sh GATEWAY listen|serve|release|check|preview|volumes|describe|restore   see understudy-supervisor
#   engine-agent.sh GATEWAY sync STEP                                                     for understudy cluster sync, see engine-sync.sh
#
# Environment: UNDERSTUDY_HOME (the folder of the packages' files, or a checkout).
set -uo pipefail
export LC_ALL=C
umask 022

HERE=$(realpath -ms -- "$(dirname "${BASH_SOURCE[0]}")")
GATEWAY=${1:-}
SUPERVISOR=${UNDERSTUDY_HOME:-/opt/understudy}/node/bin/understudy-supervisor

if [[ ! $GATEWAY =~ ^[a-z][a-z0-9-]*(\.gateway)?$ || ! ${2:-} =~ ^(listen|serve|release|check|preview|volumes|describe|restore|sync)$ ]]
then
  echo "usage: ${0##*/} GATEWAY serve|release|check|preview|volumes|restore|sync" >&2
  exit 2
fi
# The plan of an upgrade compares the projects before the new packages are installed. The installed agent can still do that.
INSTALLED=/etc/understudy
if [[ $2 == sync && ! -x $SUPERVISOR && -e $INSTALLED/engine-compose.sh && -e $INSTALLED/engine-sync.sh && $HERE != "$INSTALLED" ]] &&
  [ "$(grep -s ^compose= "$INSTALLED/engine-$GATEWAY.conf")" = "$(grep -s ^compose= "$HERE/engine-$GATEWAY.conf")" ]; then
  exec bash "$INSTALLED/engine-agent.sh" "$@"
elif [ "$2" = sync ]; then
  # shellcheck source-path=SCRIPTDIR source=engine-project.sh
  . "$HERE/engine-project.sh"
  # shellcheck source-path=SCRIPTDIR source=engine-sync.sh
  . "$HERE/engine-sync.sh"
  # shellcheck source=/dev/null
  . "$HERE/engine-$GATEWAY.conf" || exit 1
  "sync_${3:-}" "${@:4}"
elif [ -x "$SUPERVISOR" ]; then
  exec "$SUPERVISOR" "$HERE" "$GATEWAY" "$2"
else
  echo "$SUPERVISOR is missing: install the package understudy-node of this bundle's version" >&2
  exit 1
fi
