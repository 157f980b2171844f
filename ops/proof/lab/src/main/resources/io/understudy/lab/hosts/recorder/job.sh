#!/bin/sh
# A timer's job that takes ten seconds: job.sh NAME
say() { echo "{\"at\": $(date +%s%3N), \"event\": \"$1\"}" >>/opt/engine/lab/log; }
say "$1-begun"
sleep 10
say "$1-ended"
