# shellcheck shell=bash
# Runs the parts of `ops/test all` side by side, records their results, and resumes. Sourced after java.sh, not run.
#
# The caller defines three functions of a part's name:
#   kind_of     prints `lab` (two run at once), `hosts` (a lab that needs most of the processor, so never two of these), `search` (one
#               runs beside the labs) or `alone`
#   seed_of     prints the part's seed, or - if it has none; its second argument is a random one
#   run_part    runs it, with SEED set, with LAB_SLOT, in which two labs differ, and with LAB_OUTPUT, a folder for its tables.
#               It writes its whole output to $RESULTS/PART.log, and prints a summary

RESULTS=$ROOT/target/test-results
# A line for each run: part, result, seed, commit, seconds, end.
RESULTS_TABLE=$RESULTS/results.tsv
# The process groups of the running parts, by slot.
declare -A RUNNING=()

# Prints the commit, with a checksum of the changes that are not committed.
tested_commit() {
  local commit changes
  commit=$(git -C "$ROOT" rev-parse --short=8 --verify --quiet HEAD 2>/dev/null) || { checksum_of . | cut -c1-8; return; }
  changes=$(cd "$ROOT" && git diff --binary HEAD -- . ':!ops/proof/model/passed.sha256' && git ls-files -z --others --exclude-standard | xargs -0r cksum)
  echo "$commit${changes:+"+$(cksum <<<"$changes" | cut -d' ' -f1)"}"
}

last_result() { # PART
  touch "$RESULTS_TABLE"
  awk -F'\t' -v part="$1" '$1 == part && NF == 6 { line = $0 } END { print line ? line : part "\tnot-run\t-\t-\t-\t-" }' "$RESULTS_TABLE"
}

print_results() { # PART...
  local part
  mkdir -p "$RESULTS"
  { echo part result seed commit seconds ended; for part in "$@"; do last_result "$part"; done; } |
    awk '{ printf "%-28s %-11s %10s  %-19s %7s  %s\n", $1, $2, $3, $4, $5, $6 }'
}

# unfinished PART...: prints those that have not passed at this commit.
unfinished() {
  local part result commit tested
  mkdir -p "$RESULTS"
  tested=$(tested_commit)
  for part in "$@"; do
    read -r _ result _ commit _ < <(last_result "$part")
    [[ $result == passed && $commit == "$tested" ]] || echo "$part"
  done
}

record_result() { # PART RESULT SEED COMMIT SECONDS
  printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$@" "$(date -u +%FT%TZ)" >>"$RESULTS_TABLE"
}

# A part that has failed keeps its seed, so that a second try cannot hide the failure.
run_and_record() { # PART SLOT
  local result seed commit status begun=$SECONDS log=$RESULTS/$1.log summary=$RESULTS/$1.summary
  read -r _ result seed _ < <(last_result "$1")
  [[ ($result == FAILED || $result == unfinished) && $seed != - ]] || seed=$(seed_of "$1" $((SRANDOM % 1000000)))
  commit=$(tested_commit)
  record_result "$1" unfinished "$seed" "$commit" -
  echo "$1 began; its output is in ${log#"$ROOT/"}"
  # With `||` instead, bash would ignore failures within the part, too.
  set +e
  (
    set -e
    exec 8>&-
    export LAB_SLOT=$2 LAB_OUTPUT=$RESULTS/$1
    [ "$seed" = - ] || declare -gx "SEED=$seed"
    run_part "$1"
  ) </dev/null >"$summary" 2>&1
  status=$? result=passed
  ! grep -aq '^SKIPPED ' "$summary" || result=skipped
  [ "$status" -eq 0 ] || result=FAILED
  record_result "$1" "$result" "$seed" "$commit" $((SECONDS - begun))
  echo "$1 $result after $((SECONDS - begun)) s"
  [ "$result" != FAILED ] || sed -E '/^(Tests run: |[0-9]+ passed, |  \.\.\. )/d; s/^./  &/' "$summary"
}

add_counts() { # PART...
  local part
  for part in "$@"; do grep -ahs '^Tests run: ' "$RESULTS/$part.summary" || :; done | awk -F'[:,]' '
    { run += $2; failures += $4; errors += $6; skipped += $8 }
    END { printf "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n", run, failures, errors, skipped }'
}

# free_slot KIND: prints the slot in which such a part can begin now; fails when it has to wait.
free_slot() {
  local slot slots=()
  [ -z "${RUNNING[alone]:-}" ] || return 1
  case $1 in
    alone) [ ${#RUNNING[@]} -gt 0 ] || slots=(alone) ;;
    hosts) slots=(first) ;;
    lab) slots=(second first) ;;
    search) slots=(search) ;;
  esac
  for slot in "${slots[@]}"; do
    [ -n "${RUNNING[$slot]:-}" ] || { echo "$slot"; return; }
  done
  return 1
}

await_a_part() {
  local slot seconds=0
  while sleep 1; do
    for slot in "${!RUNNING[@]}"; do
      kill -0 "${RUNNING[$slot]}" 2>/dev/null || { unset "RUNNING[$slot]"; return; }
    done
    ((++seconds % 300)) || echo "  ${#RUNNING[@]} part(s) still running, after $((SECONDS / 60)) min in all"
  done
}

# run_parts PART...: goes on after a failure, and fails in the end.
run_parts() {
  local waiting=("$@") i slot part result failed=() skipped=()
  mkdir -p "$RESULTS"
  trap 'end_groups "${RUNNING[@]}"; echo "Interrupted; ./ops/test all goes on with the parts that have not passed."; exit 130' INT TERM HUP
  while [ $((${#waiting[@]} + ${#RUNNING[@]})) -gt 0 ]; do
    for i in "${!waiting[@]}"; do
      slot=$(free_slot "$(kind_of "${waiting[i]}")") || continue
      set -m
      run_and_record "${waiting[i]}" "$slot" &
      RUNNING[$slot]=$!
      set +m
      unset 'waiting[i]'
    done
    await_a_part
  done
  for part in "$@"; do
    read -r _ result _ < <(last_result "$part")
    case $result in
      passed) ;;
      skipped) skipped+=("$part") ;;
      *) failed+=("$part") ;;
    esac
  done
  echo
  print_results "$@"
  [ ${#skipped[@]} -eq 0 ] || echo "These parts SKIPPED checks, and their output says why: ${skipped[*]}"
  [ ${#failed[@]} -eq 0 ] || echo "After a fix, repeat the parts that FAILED: ./ops/test all ${failed[*]}"
  add_counts "$@"
  echo "$(($# - ${#failed[@]} - ${#skipped[@]})) passed, ${#failed[@]} failed, ${#skipped[@]} skipped"
  [ ${#failed[@]} -eq 0 ]
}
