# shellcheck shell=bash
# Runs the stages of ops/test, alone or side by side, and sums them up. Sourced after java.sh, not run.
# A stage fails by its exit status. For each check that it cannot make, it prints a line that begins with SKIPPED.
# With SKIPS_FAIL=true, such a line fails the stage.

STAGE_TITLES=()
# The process groups of the stages in the background, by the stages' numbers.
STAGE_GROUPS=()

# begin_stages NAME NOT-RUN: from now on, the script's last line is the verdict on NAME. It names what NAME leaves out, too.
begin_stages() {
  RUN_NAME=$1 NOT_RUN=$2
  STAGE_FILES=$(mktemp -d)
  trap end_stages EXIT
  trap 'exit 130' INT TERM HUP
}

# Both clock and processor time are kept: the second means more when stages run side by side.
measure_stage() { # NUMBER COMMAND...
  local number=$1 status TIMEFORMAT='%0R %0U %0S'
  shift
  # With `||` instead, bash would ignore failures within the command, too.
  set +e
  { time { (set -e && "$@") </dev/null 2>&1; }; } 2>"$STAGE_FILES/$number.time"
  status=$?
  [ "$status" -eq 0 ] || return "$status"
  touch "$STAGE_FILES/$number.passed"
}

check_skips() { # NUMBER
  "${SKIPS_FAIL:-false}" && grep -aq '^SKIPPED ' "$STAGE_FILES/$1.log" || return 0
  echo "This run must make every check, so provide what the lines with SKIPPED name."
  rm "$STAGE_FILES/$1.passed"
  exit 1
}

# stage TITLE COMMAND...: shows the output as it comes. A failure ends the script.
stage() {
  local number=${#STAGE_TITLES[@]}
  STAGE_TITLES+=("$1")
  printf '\n== %s\n' "$1"
  shift
  # tee outlives an interruption, or a lab would die of the broken pipe before it has removed its hosts.
  measure_stage "$number" "$@" | (trap '' INT TERM HUP && exec tee "$STAGE_FILES/$number.log")
  check_skips "$number"
}

# stage_in_background TITLE COMMAND...: in a process group of its own, so that all of it can be ended.
stage_in_background() {
  local number=${#STAGE_TITLES[@]}
  STAGE_TITLES+=("$1")
  shift
  set -m
  measure_stage "$number" "$@" >"$STAGE_FILES/$number.log" &
  STAGE_GROUPS[number]=$!
  set +m
}

# await_stage NUMBER: waits for a stage in the background, and shows its output. A failure ends the script.
await_stage() {
  local status=0
  printf '\n== %s\n' "${STAGE_TITLES[$1]}"
  with_progress "Waiting for this stage" wait "${STAGE_GROUPS[$1]}" || status=$?
  unset "STAGE_GROUPS[$1]"
  cat "$STAGE_FILES/$1.log"
  [ "$status" -eq 0 ] || exit 1
  check_skips "$1"
}

await_stages() {
  local number
  for number in "${!STAGE_GROUPS[@]}"; do await_stage "$number"; done
}

print_times() {
  local number clock user system
  printf '\n%8s %8s  %s\n' time CPU stage
  for number in "${!STAGE_TITLES[@]}"; do
    read -r clock user system <"$STAGE_FILES/$number.time"
    printf '%6d s %6d s  %s\n' "$clock" $((user + system)) "${STAGE_TITLES[number]}"
  done
}

print_success() {
  local skipped verdict="$RUN_NAME passed in $SECONDS s"
  mapfile -t skipped < <(cat "$STAGE_FILES"/*.log | grep -a '^SKIPPED ' | sort -u)
  print_times
  echo
  if [ ${#skipped[@]} -gt 0 ]; then
    printf '%s\n' "${skipped[@]}"
    verdict+=", but SKIPPED what the ${#skipped[@]} line(s) above name"
  fi
  echo "$verdict.${NOT_RUN:+ It leaves out $NOT_RUN.}"
}

print_failure() {
  local number
  for number in "${!STAGE_TITLES[@]}"; do
    if [ ! -e "$STAGE_FILES/$number.passed" ] && [ -z "${STAGE_GROUPS[number]:-}" ]; then
      printf '\n%s FAILED after %d s, in this stage: %s\n' "$RUN_NAME" "$SECONDS" "${STAGE_TITLES[number]}"
      # In a trap, a bare return repeats the failure, and the files would stay.
      return 0
    fi
  done
  printf '\n%s FAILED after %d s, see above\n' "$RUN_NAME" "$SECONDS"
}

end_stages() {
  local status=$?
  end_groups "${STAGE_GROUPS[@]}"
  case $status in
    0) print_success ;;
    130) printf '\n%s was interrupted after %d s\n' "$RUN_NAME" "$SECONDS" ;;
    *) print_failure ;;
  esac
  rm -rf "$STAGE_FILES"
}
