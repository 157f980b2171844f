# Reads Surefire's XML reports. The variable `show` says what it prints:
#   counts    in Maven's own form and in plain words; by these lines, a CI server sees that tests ran
#   skipped   a line for each test that was skipped, with its reason
#   failed    the first tests that failed, each with its message and its place in our code

BEGIN { TESTS_MAX = 20; FIRST_LINES = 15; LAST_LINES = 10; FRAMES_MAX = 3; COLUMNS_MAX = 400 }

function attribute(name) {
  return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
}

function remember(line) {
  sub(/\]\]><\/[a-z]+>$/, "", line)
  gsub(/\033\[[0-9;?]*[A-Za-z]|\033/, "", line)
  line = substr(line, 1, COLUMNS_MAX)
  if (line ~ /^\t+at /) {
    if (line ~ /io\.understudy\./ && frames < FRAMES_MAX) frame[++frames] = line
  } else if (line !~ /^[ \t]*(\.\.\. [0-9]+ more)?$/) {
    message[++lines] = line
  }
}

# An assertion says what it got first, and what it expected last.
function print_failure(i) {
  print "\nFAILED " test
  for (i = 1; i <= lines; i++) {
    if (i <= FIRST_LINES || i > lines - LAST_LINES) print "    " message[i]
    else if (i == FIRST_LINES + 1) print "    ..."
  }
  for (i = 1; i <= frames; i++) print frame[i]
  failing = lines = frames = 0
}

# A run that was ended may have left half a report.
FNR == 1 {
  if (failing) print_failure()
  quoted = 0
}

quoted && failing { remember($0) }

!quoted && /^ *<testcase / {
  tests++
  test = attribute("classname")
  # Surefire appends the reports' name in brackets.
  sub(/\(.*/, "", test)
  sub(/.*\./, "", test)
  if (attribute("name") != "") test = test "." attribute("name")
}

!quoted && /^ *<skipped/ {
  skipped++
  reason = attribute("message")
  if (reason == "") {
    reason = $0
    sub(/.*(Assumption failed|Exception): /, "", reason)
  }
  if (show == "skipped") print "SKIPPED " test ": " reason
}

!quoted && /^ *<(failure|error)[ >\/]/ {
  if (/^ *<failure/) failures++
  else errors++
  failing = show == "failed" && failures + errors <= TESTS_MAX
  if (failing) remember(match($0, /<!\[CDATA\[/) ? substr($0, RSTART + RLENGTH) : attribute("type") ": " attribute("message"))
}

# Stack traces and what a test has printed may look like a report.
/<!\[CDATA\[/ { quoted = 1 }
/\]\]><\/[A-Za-z-]+>/ { quoted = 0 }

failing && !quoted { print_failure() }

END {
  if (failing) print_failure()
  if (show == "failed" && failures + errors > TESTS_MAX) print "\n" (failures + errors - TESTS_MAX) " more tests failed."
  if (show == "counts") {
    printf "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n", tests, failures, errors, skipped
    printf "%d passed, %d failed, %d skipped\n", tests - failures - errors - skipped, failures + errors, skipped
  }
}
