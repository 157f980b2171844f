#!/usr/bin/env bash
# Plays systemd for the engine's agent. The file UNIT holds its state; a unit with the file UNIT.stubborn ignores SIGTERM.
cd "${0%/*}" || exit
[ "$1" != is-system-running ] || { cat system 2>/dev/null || echo running; exit; }
[[ $1 == show || $1 == cat || $1 == reset-failed ]] || echo "$*" >>calls
for unit; do
  [[ $unit == *.service || $unit == *.timer ]] || continue
  state=inactive type=simple
  [ ! -e "$unit" ] || read -r state <"$unit"
  [[ $unit != nightly* ]] || type=oneshot
  case "$1 $2 $3" in
    'show -p Unit') echo nightly.service ;;
    'show -p Requires'*) cat "$unit.needs" 2>/dev/null ;;
    'show -p ExecStart') cat "$unit.command" 2>/dev/null ;;
    'show -p Type') cat "$unit.type" 2>/dev/null || echo "$type" ;;
    'show -p FragmentPath' | 'show -p UnitFileState' | 'show -p Restart' | 'show -p TimersMonotonic' | 'show -p StateDirectory' | 'show -p ReadWritePaths'*) ;;
    'show -p LoadState') if [ "$state" = missing ]; then echo not-found; else echo loaded; fi ;;
    'show -p TimersCalendar'*) cat "$unit.shown" 2>/dev/null ;;
    'show -p Id,Persistent'*) cat "$unit.runs" 2>/dev/null ;;
    'show -p NeedDaemonReload') echo no ;;
    show*) printf '%s\n' "Type=$type" Result=exit-code "Id=$unit" LoadState=loaded "ActiveState=$state" SubState=any Job= '' ;;
    cat*) cat "../etc/systemd/system/$unit.d"/* ;;
    start*) echo active >"$unit" ;;
    stop*) if [ -e "$unit.stubborn" ]; then echo deactivating >"$unit"; else rm -f "$unit"; fi ;;
    kill*) rm -f "$unit" "$unit.stubborn" ;;
  esac
done
exit 0
