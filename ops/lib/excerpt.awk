# Reads the output of a stage that did not pass. Prints its last lines, as many as the variable `last` says. A lab goes on after a failure,
# so it also prints up to a third as many earlier lines that name one.

BEGIN { COLUMNS_MAX = 400 }

{ gsub(/\033\[[0-9;?]*[A-Za-z]|\033/, "") }

# The summary has the counts and what was skipped.
/Tests run: |^SKIPPED |^\[INFO\]|^(\[(ERROR|WARNING)\])? *$/ { next }
/^\t+at / && !/io\.understudy\./ { next }
/^\[ERROR\] +(To see the full stack|Re-run Maven|For more information|After correcting|mvn <args>|(-> )?\[Help )/ { next }

{
  place = ++lines % last
  if (lines > last && kept[place] ~ /FAIL|VIOLAT|^\[ERROR\]/ && ++earlier <= last / 3) print "    " kept[place]
  kept[place] = substr($0, 1, COLUMNS_MAX)
}

END {
  if (lines > last) print "    ..."
  for (i = lines > last ? lines - last + 1 : 1; i <= lines; i++) print "    " kept[i % last]
}
