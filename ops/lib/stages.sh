# shellcheck shell=bash
# Runs the stages of ops/test, alone or side by side, and sums them up. Sourced after java.sh, not run.
# A stage fails by its exit status. For each check that it cannot make, it prints a line that begins with SKIPPED.
# With SKIPS_FAIL=true, such a line fails the stage. A stage's output goes to a file; only that of a failure is shown.

STAGE_TITLES=()
# The process groups of the stages in the background, by the stages' numbers.
STAGE_GROUPS=()
# The number of the stage that the script waits for, until that has passed.
CURRENT_STAGE=
SIGN_OF_LIFE_SECONDS=60

# begin_stages NAME NOT-RUN FILE: from now on, the script's last line is the verdict on NAME. It names what NAME leaves out, too.
begin_stages() {
  RUN_NAME=$1 NOT_RUN=$2 WHOLE_OUTPUT=$3 RUN_PID=$BASHPID
  mkdir -p "${WHOLE_OUTPUT%/*}"
  : >"$WHOLE_OUTPUT"
  echo "The whole output goes to ${WHOLE_OUTPUT#"$ROOT/"}"
  STAGE_FILES=$(mktemp -d)
  exec {TICKER}> >(give_signs_of_life)
  trap end_stages EXIT
  trap 'exit 130' INT TERM HUP
}

# Reads the title of each stage that the script waits for, and ends with its input.
give_signs_of_life() {
  local line title='' begun=$SECONDS
  while :; do
    if read -rt "$SIGN_OF_LIFE_SECONDS" line; then
      title=$line begun=$SECONDS
    elif [ $? -gt 128 ]; then
      printf '  ...  %5d s so far       %s\n' $((SECONDS - begun)) "$title"
    else
      return 0
    fi
  done
}

# ---- The reports of Java tests

# expect_reports NAME: removes the former reports of that name. So the summary counts only those that this stage writes from now on.
expect_reports() {
  rm -f "$ROOT"/{controller,node,ops/proof}/*/target/surefire-reports/*-"$1".*
  echo "$1" >>"$STAGE_REPORTS"
}

# read_reports counts|skipped|failed NAME...: see reports.awk.
read_reports() (
  shopt -s nullglob
  reports=()
  for name in "${@:2}"; do
    reports+=("$ROOT"/{controller,node,ops/proof}/*/target/surefire-reports/TEST-*-"$name".xml)
  done
  LC_ALL=C awk -v show="$1" -f "$ROOT/ops/lib/reports.awk" "${reports[@]}" /dev/null
)

# read_reports_of_stages counts|skipped|failed [NUMBER]: of that stage, or of all.
read_reports_of_stages() {
  local names
  mapfile -t names < <(find "$STAGE_FILES" -name "${2:-*}.reports" -exec sort -u {} +)
  read_reports "$1" "${names[@]}"
}

# ---- Stages

# Runs in a subshell. Both clock and processor time are kept: the second means more when stages run side by side.
measure_stage() { # NUMBER COMMAND...
  local number=$1 status TIMEFORMAT='%0R %0U %0S' STAGE_REPORTS=$STAGE_FILES/$1.reports
  shift
  exec {TICKER}>&-
  # With `||` instead, bash would ignore failures within the command, too.
  set +e
  { time { (set -e && "$@") </dev/null 2>&1; }; } 2>"$STAGE_FILES/$number.time"
  status=$?
  if [ "$status" -eq 0 ]; then touch "$STAGE_FILES/$number.passed"; else touch "$STAGE_FILES/$number.failed"; fi
  return "$status"
}

turn_to_stage() { # NUMBER
  CURRENT_STAGE=$1
  echo "${STAGE_TITLES[$1]}" >&"$TICKER"
  printf '\n== %s\n' "${STAGE_TITLES[$1]}" >>"$WHOLE_OUTPUT"
}

print_stage() { # NUMBER RESULT
  local clock user system
  # Bash may have noted a signal before the times.
  read -r clock user system < <(grep -sxE '[0-9]+ [0-9]+ [0-9]+' "$STAGE_FILES/$1.time") || :
  printf '%-6s %5d s, CPU %4d s  %s\n' "$2" "${clock:-0}" $((${user:-0} + ${system:-0})) "${STAGE_TITLES[$1]}"
}

# judge_stage NUMBER: of a stage that has ended. A failure ends the script.
judge_stage() {
  [ -e "$STAGE_FILES/$1.passed" ] || exit 1
  if "${SKIPS_FAIL:-false}" && grep -aq '^SKIPPED ' "$STAGE_FILES/$1.log"; then
    echo "This run must make every check, so provide what the lines with SKIPPED name." | tee -a "$STAGE_FILES/$1.log" >>"$WHOLE_OUTPUT"
    exit 1
  fi
  print_stage "$1" passed
  CURRENT_STAGE=
}

# stage TITLE COMMAND...: a failure ends the script.
stage() {
  local number=${#STAGE_TITLES[@]}
  STAGE_TITLES+=("$1")
  shift
  turn_to_stage "$number"
  # tee outlives an interruption, so the script waits until a lab has removed its hosts.
  measure_stage "$number" "$@" | (trap '' INT TERM HUP && exec tee "$STAGE_FILES/$number.log" >>"$WHOLE_OUTPUT")
  judge_stage "$number"
}

# stage_in_background TITLE COMMAND...: in a process group of its own, so that all of it can be ended.
stage_in_background() {
  local number=${#STAGE_TITLES[@]}
  STAGE_TITLES+=("$1")
  shift
  : >"$STAGE_FILES/$number.log"
  set -m
  measure_stage "$number" "$@" >"$STAGE_FILES/$number.log" &
  STAGE_GROUPS[number]=$!
  set +m
}

# await_stage NUMBER: waits for a stage in the background. A failure ends the script.
await_stage() {
  turn_to_stage "$1"
  wait "${STAGE_GROUPS[$1]}" || :
  unset "STAGE_GROUPS[$1]"
  cat "$STAGE_FILES/$1.log" >>"$WHOLE_OUTPUT"
  judge_stage "$1"
}

await_stages() {
  local number
  for number in "${!STAGE_GROUPS[@]}"; do await_stage "$number"; done
}

# ---- The summary

print_excerpt() { # NUMBER LINES
  LC_ALL=C awk -v last="$2" -f "$ROOT/ops/lib/excerpt.awk" "$STAGE_FILES/$1.log"
}

print_failure() { # NUMBER
  print_stage "$1" FAILED
  # Of tests that failed, the reports say more than Maven's last lines.
  print_excerpt "$1" "$([ -z "$(read_reports_of_stages failed "$1")" ] && echo 90 || echo 12)"
}

print_details() { # STATUS
  if [ "$1" -eq 130 ]; then
    echo "The last output of this stage: ${STAGE_TITLES[CURRENT_STAGE]}"
    print_excerpt "$CURRENT_STAGE" 12
  else
    print_failure "$CURRENT_STAGE"
  fi
}

print_summary() { # STATUS
  local skipped verdict number
  mapfile -t skipped < <(grep -ahs '^SKIPPED ' "$STAGE_FILES"/*.log | sort -u)
  case $1 in
    0)
      verdict="passed in $SECONDS s${skipped[0]:+, but SKIPPED what the ${#skipped[@]} line(s) above name}."
      verdict+=${NOT_RUN:+ It leaves out $NOT_RUN.}
      ;;
    130) verdict="was interrupted after $SECONDS s" ;;
    *) verdict="FAILED after $SECONDS s${CURRENT_STAGE:+, in this stage: ${STAGE_TITLES[CURRENT_STAGE]}}" ;;
  esac
  # A stage may have failed in the background before another one ended the script.
  for number in "${!STAGE_GROUPS[@]}"; do
    [ ! -e "$STAGE_FILES/$number.failed" ] || print_failure "$number"
  done
  [ -z "$CURRENT_STAGE" ] || print_details "$1"
  read_reports_of_stages failed
  echo
  [ ${#skipped[@]} -eq 0 ] || printf '%s\n' "${skipped[@]}"
  [ "$1" -eq 0 ] || echo "The whole output is in ${WHOLE_OUTPUT#"$ROOT/"}"
  read_reports_of_stages counts
  echo "$RUN_NAME $verdict"
}

end_stages() {
  local status=$? number
  # A stage that is ended just as it begins still has the traps of this script.
  [ "$BASHPID" -eq "$RUN_PID" ] || return 0
  # Nothing here may cut the summary short, or change the exit status.
  set +e
  exec {TICKER}>&-
  end_groups "${STAGE_GROUPS[@]}"
  for number in "${!STAGE_GROUPS[@]}"; do
    printf '\n== %s (not awaited)\n' "${STAGE_TITLES[number]}" | cat - "$STAGE_FILES/$number.log" >>"$WHOLE_OUTPUT"
  done
  print_summary "$status"
  rm -rf "$STAGE_FILES"
}
