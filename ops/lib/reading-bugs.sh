#!/usr/bin/env bash
# Fails if a daemon has survived a bug in a reading, and prints the beginning of the trace. Every lab asks this: the cluster trades on
# after such a bug, so no other check would find it.
#
#   ops/lib/reading-bugs.sh [LOG...]      without a file, it reads standard input
set -uo pipefail

LC_ALL=C grep -a -m 1 -A 8 -F 'Survived a bug in a reading' -- "$@"
# A log that cannot be read proves nothing.
[ $? -eq 1 ]
