# Reads Surefire's XML reports, and prints a line for each test that was skipped, with its reason.

function attribute(name) {
  return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
}

/^ *<testcase / {
  test = attribute("classname")
  sub(/.*\./, "", test)
  if (attribute("name") != "") test = test "." attribute("name")
}

/^ *<skipped/ {
  reason = attribute("message")
  if (reason == "") {
    reason = $0
    sub(/.*(Assumption failed|Exception): /, "", reason)
  }
  print "SKIPPED " test ": " reason
}
