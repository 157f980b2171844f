# shellcheck shell=bash disable=SC2154 # What is set in engine-agent.sh and its configuration is used here.
# For engine-agent.sh beside it: an engine of systemd units. Sourced, not run.

ask_systemd() { timeout --foreground 4 systemctl "$@"; }

list_timers() { printf '%s\n' "${units[@]}" | grep '\.timer$'; }
has_timers() { [[ "${units[*]} " == *'.timer '* ]]; }

# The services that the timers start. Stopping a timer does not stop its job, and starting the engine must not run a job early.
find_jobs() {
  local unit timers=() found=''
  for unit in "${units[@]}"; do [[ $unit != *.timer ]] || timers+=("$unit"); done
  [ ${#timers[@]} -eq 0 ] || found=$(ask_systemd show -p Unit --value "${timers[@]}") || return
  read -r -d '' -a JOBS <<<"$found" || true
}
is_job() { [[ " ${JOBS[*]} " == *" $1 "* ]]; } # UNIT
is_listed() { [[ " ${units[*]} " == *" $1 "* ]]; } # UNIT
# A timer's service that never ends would be running on one machine, so it starts with the engine if it is listed.
starts_at_once() { is_listed "$1" && { ! is_job "$1" || [ "$(ask_systemd show -p Restart --value "$1")" = always ]; }; } # SERVICE

# The control groups that have processes. With KillMode=process these outlive their unit, and systemd forgets them.
populated() {
  local unit group
  for unit in "${units[@]}" "${JOBS[@]}"; do
    for group in /sys/fs/cgroup/*.slice/{,*.slice/}"$unit"; do
      if [[ -d $group && $(<"$group/cgroup.events") == 'populated 1'* ]]; then echo "$group"; fi
    done
  done
} 2>/dev/null

units_parts() {
  local shown
  find_jobs && shown=$(ask_systemd show -p Id,LoadState,ActiveState,SubState,Result,Type,Job,Restart,NRestarts,ExecMainStartTimestampMonotonic "${units[@]}" "${JOBS[@]}") || return
  awk -v RS= -F'\n' -v jobs=" ${JOBS[*]} " -v listed=" ${units[*]} " -v lately="$(($(now) / 100 - STEADY_SECONDS))" '{
    split("", is)
    for (i = 1; i <= NF; i++) is[substr($i, 1, index($i, "=") - 1)] = substr($i, index($i, "=") + 1)
    id = is["Id"]; state = is["ActiveState"]; job = index(jobs, " " id " ") && !(index(listed, " " id " ") && is["Restart"] == "always")
    once = job || is["Type"] == "oneshot"
    if (!once && is["SubState"] ~ /^auto-restart/) print "shaky " id " has ended, and systemd restarts it"
    else if (!once && is["NRestarts"] + 0 > 0 && is["ExecMainStartTimestampMonotonic"] / 1e6 > lately) print "again " id " has ended, and systemd restarts it"
    if (state == "deactivating") print (once ? "up" : "falling " id " is stopping")
    else if (state == "activating" && !once) print "rising " id " is starting"
    else if (state != "inactive" && state != "failed") print "up"
    else if (is["Job"] != "") print (once ? "up" : "rising " id " waits for another unit")
    else if (is["LoadState"] != "loaded") print (job ? "shaky " : "down ") id " is " is["LoadState"]
    else if (state == "failed") print (job ? "done " : once ? "shaky " : "down ") id " has failed (" is["Result"] ")"
    else print (once ? "done" : "down " id " has ended")
  }' <<<"$shown"
  [ -z "$(populated)" ] || echo up
}

# systemd remembers when a stopped timer was last active. Without a stamp of its own, it then runs at once what was due since, which the other
# node has done. It forgets a timer that is not enabled.
forget_timers() {
  local unit shown remembered=()
  for unit in "${units[@]}"; do
    [[ $unit == *.timer ]] || continue
    shown=$(ask_systemd show -p TimersCalendar,InactiveExitTimestampMonotonic,UnitFileState "$unit")
    if [[ $shown == *OnCalendar=* && $shown == *Monotonic=[1-9]* && $shown == *State=enabled* ]]; then remembered+=("$unit"); fi
  done
  [ ${#remembered[@]} -eq 0 ] || ask_systemd disable "${remembered[@]}"
}

# The stamps move with the state. systemd keeps only those of timers with Persistent=true; the others are kept here, to know what is skipped.
# Without state they lie in $run, and the daemon carries their time to the next node.
find_stamps() { if [ -n "$slice" ]; then STAMP=/var/lib/systemd/timers/stamp-; else STAMP=$run/stamp-; fi; }
advance_stamp() { (($2 <= $(stat -c %Y "$STAMP$1" 2>/dev/null || echo 0))) || { mkdir -p "${STAMP%/*}" && touch -d "@$2" "$STAMP$1"; }; } # TIMER SECONDS

jobs_ran() { # SECONDS
  local timer
  read_started && find_stamps
  [[ -n $slice || $1 == 0 ]] || for timer in $(list_timers); do advance_stamp "$timer" "$1"; done
  answer "ok $([ -n "$slice" ] || stat -c %Y "$STAMP"* 2>/dev/null | sort -n | tail -n 1)"
}
# Prints NAME|LAST-RUN|CALENDAR|... of each timer that does not make up for a job.
forgetful_timers() {
  has_timers || return 0
  # shellcheck disable=SC2046 # One word for each.
  TZ=UTC ask_systemd show -p Id,Persistent,LastTriggerUSec,TimersCalendar $(list_timers) | awk -v RS= -F'\n' '{
    id = last = calendars = ""; persistent = 0
    for (i = 1; i <= NF; i++) {
      line = $i
      if (sub(/^Id=/, "", line)) id = line
      else if (sub(/^LastTriggerUSec=/, "", line)) last = (line ~ /[0-9]/ ? line : "")
      else if (line == "Persistent=yes") persistent = 1
      else if (sub(/^TimersCalendar=. OnCalendar=/, "", line) && sub(/ ; next_elapse.*/, "", line)) calendars = calendars "|" line
    }
    if (!persistent && calendars != "") print id "|" last calendars
  }'
}
note_runs() {
  local timer last
  find_stamps && forgetful_timers | while IFS='|' read -r timer last _; do
    [ -n "$last" ] && last=$(date -d "$last" +%s) && advance_stamp "$timer" "$last"
  done
  return 0
} 2>/dev/null
note_skipped() {
  local timer fields calendar due lack=Persistent=true
  [[ -n $slice || ${#peers[@]} -eq 0 ]] || lack+=" or engine.state"
  find_stamps && forgetful_timers | while IFS='|' read -r -a fields; do
    timer=${fields[0]}
    [ ! -e "$STAMP$timer" ] || for calendar in "${fields[@]:2}"; do
      due=$(systemd-analyze calendar --base-time="@$(stat -c %Y "$STAMP$timer")" "$calendar" | sed -nE 's/^ *(Next elapse|\(in UTC\)): (.* UTC)$/\2/p')
      if [ -n "$due" ] && (($(date -d "$due" +%s) <= EPOCHSECONDS)); then
        echo "skipped the job of $timer, which was due on $due and lacks $lack"
        break
      fi
    done
    mkdir -p "${STAMP%/*}" && touch "$STAMP$timer"
  done >"$run/skipped"
}

# Stops the timers, and succeeds while a short job of theirs runs or is about to.
units_busy() {
  note_runs
  # shellcheck disable=SC2046 # One word for each.
  find_jobs && ask_systemd stop --job-mode=ignore-requirements $(list_timers) &&
    ask_systemd show -p Type,ActiveState,Job "${JOBS[@]}" | awk -v RS= '/Type=oneshot/ && /ActiveState=(de)?activating|Job=[0-9]/ { busy = 1 } END { exit !busy }'
}

# Without what a timer requires, which is often its own job.
start_unit() { # UNIT
  if [[ $1 == *.timer ]]; then ask_systemd start --no-block --job-mode=ignore-requirements "$1"; else ask_systemd start --no-block "$1"; fi
}
units_start() {
  local unit services=()
  find_jobs || return
  forget_timers
  note_skipped
  ask_systemd reset-failed "${units[@]}" "${JOBS[@]}" 2>/dev/null
  for unit in "${units[@]}"; do
    if [[ $unit == *.timer ]]; then start_unit "$unit"; elif starts_at_once "$unit"; then services+=("$unit"); fi
  done
  # Together, so that systemd keeps their order. One that fails is found by the next probe, and the others run.
  [ ${#services[@]} -eq 0 ] || ask_systemd start --no-block "${services[@]}" || true
}
units_restart() { # UNIT
  sed -i 's/^UNDERSTUDY_HANDOVER=.*/UNDERSTUDY_HANDOVER=unclean/' "$run/environment"
  ask_systemd reset-failed "$1" 2>/dev/null
  start_unit "$1"
}

units_stop() {
  local begun
  begun=$(now)
  find_jobs
  ask_systemd stop --no-block "${units[@]}" "${JOBS[@]}"
  until ended || (($(now) - begun >= stop_seconds * 100)); do sleep 0.1; done
}

units_kill() {
  local group
  find_jobs
  ask_systemd stop --no-block "${units[@]}" "${JOBS[@]}"
  ask_systemd kill --signal=KILL "${units[@]}" "${JOBS[@]}"
  populated | while read -r group; do echo 1 >"$group/cgroup.kill"; done
} 2>/dev/null
