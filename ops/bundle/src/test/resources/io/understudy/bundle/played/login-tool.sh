#!/bin/bash
# The first process of a gateway's container. It passes no signal on, and starts another IB Gateway soon after one has ended.
# Each writes its login and logout to the file sessions. With the file stubborn, it ignores the signal to stop.
cd "${0%/*}" || exit
[ -e java ] || cp "$BASH" java
for _ in 1 2; do
  ./java -c 'if [ -e stubborn ]; then trap "" TERM; else trap "echo logout >>sessions; exit" TERM; fi
    echo login >>sessions; sleep 120 & wait'
  sleep 5
done
