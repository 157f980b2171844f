#!/usr/bin/env bash
# Starts root's agent for the trading engine of one gateway, or as GATEWAY.gateway for the user's own IB Gateway. What it starts and stops
# comes only from engine-GATEWAY.conf beside it.
#
#   engine-agent.sh GATEWAY listen|serve|release|check|preview|places|volumes|restore   see understudy-supervisor
#   engine-agent.sh GATEWAY sync STEP                                                   for understudy cluster sync
#
# Environment: UNDERSTUDY_HOME (the folder of the packages' files, or a checkout).
set -uo pipefail
export LC_ALL=C
umask 022

HERE=$(realpath -ms -- "$(dirname "${BASH_SOURCE[0]}")")
SUPERVISOR=${UNDERSTUDY_HOME:-/opt/understudy}/node/bin/understudy-supervisor

if [[ ! ${1:-} =~ ^[a-z][a-z0-9-]*(\.gateway)?$ || ! ${2:-} =~ ^(listen|serve|release|check|preview|places|volumes|restore|sync)$ ]]; then
  echo "usage: ${0##*/} GATEWAY serve|release|check|preview|places|volumes|restore|sync" >&2
  exit 2
fi
if [ ! -x "$SUPERVISOR" ]; then
  echo "$SUPERVISOR is missing: install the package understudy-node of this bundle's version" >&2
  exit 1
fi
exec "$SUPERVISOR" "$HERE" "$@"
