#!/bin/bash
# The first process of an engine's container. It writes its start and each signal to stop to the file signals, and goes on.
trap 'echo TERM >>"${0%/*}/signals"' TERM
echo start >>"${0%/*}/signals"
sleep 120 &
while kill -0 $! 2>/dev/null; do wait; done
