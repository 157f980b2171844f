#!/usr/bin/env bash
# Kills the step of the supervisor that has run this, and none of its programs.
pid=$PPID
until [ "$(<"/proc/$pid/comm")" = java ]; do pid=$(ps -o ppid= "$pid" | tr -d ' '); done
grep -q supervisor.Main "/proc/$pid/cmdline" && kill -KILL "$pid"
