#!/usr/bin/env bash
# Checks that no line of these shell scripts is wider than 140 columns. Prints FILE:LINE for each; exit status 1 when there is one.
#
#   ops/lib/columns.sh FILE...
#
# lint/wide-lines has the checksums of the older lines that may stay as they are. Add none: wrap a line when you change it.
set -euo pipefail

COLUMNS_MAX=140
export LC_ALL=C.UTF-8

allowed=" $(xargs <"$(dirname "${BASH_SOURCE[0]}")/lint/wide-lines") "
status=0
for file; do
  while IFS= read -r found; do
    line=${found#*:}
    read -r checksum _ < <(cksum <<<"$line")
    [[ $allowed != *" $checksum "* ]] || continue
    echo "$file:${found%%:*}: a line of ${#line} columns (at most $COLUMNS_MAX); wrap it"
    status=1
  done < <(grep -nE "^.{$COLUMNS_MAX}." "$file")
done
exit "$status"
