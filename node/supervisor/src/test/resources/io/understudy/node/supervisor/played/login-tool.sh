#!/bin/bash
# The first process of a gateway's container. It passes no signal on, and starts another IB Gateway soon after one has ended.
# Each writes its login and logout to the file sessions. With the file stubborn, it ignores the signal to stop.
# While the file installing exists, it runs an installer as IBGA does.
cd "${0%/*}" || exit
[ -e java ] || cp "$BASH" java
[ ! -e installing ] || DISPLAY='' ./java -c 'echo installer >>sessions; while [ -e installing ]; do sleep 0.05; done'
for _ in 1 2; do
  ./java -c 'if [ -e stubborn ]; then trap "" TERM; else trap "echo logout >>sessions; exit" TERM; fi
    echo login >>sessions; sleep 120 & wait'
  sleep 5
done
