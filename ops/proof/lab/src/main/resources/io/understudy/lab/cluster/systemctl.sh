#!/usr/bin/env bash
# Plays systemctl for one service with Restart=no: the script "start" in this folder. It knows only what the gateway's agent asks.
here=${0%/*}
pid=$(cat "$here/pid" 2>/dev/null)
state=inactive
if [ -n "$pid" ] && grep -qsF "$here" "/proc/$pid/cmdline"; then state=active; fi
case "$1 $state" in
  'show '*)
    if [[ $* == *ExecStart,* ]]; then echo "{ path=$here/start ; argv[]=$here/start }"
    elif [[ $* == *--value* ]]; then if [ -e "$here/start" ]; then echo loaded; else echo not-found; fi
    else
      printf 'Id=%s\nLoadState=loaded\nActiveState=%s\nType=simple\n' "${*: -1}" $state
      [ ! -e "$here/moments" ] || cat "$here/moments"
    fi ;;
  'start inactive')
    setsid bash "$here/start" </dev/null >>"$here/log" 2>&1 9>&- &
    echo $! >"$here/pid" ;;
  'stop active') kill -TERM "$pid" ;;
  'kill active') kill -KILL "$pid" ;;
esac
