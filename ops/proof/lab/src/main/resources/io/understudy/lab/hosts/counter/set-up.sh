#!/bin/sh
# What an engine's owner does on each node, in /opt/engine. The service counts in the project's state, and logs each
# number outside it.
set -eu

cat >counter.sh <<'END'
trap 'stopping=true' TERM
count=/opt/trading/state/count
until ${stopping:-false}; do
  next=$(($(cat $count 2>/dev/null || echo 0) + 1))
  echo $next >$count.next && mv $count.next $count && echo $next >>lab/log
  sleep 0.5
done
END
printf '[Service]\nWorkingDirectory=/opt/engine\nKillMode=mixed\nExecStart=/bin/sh counter.sh\n' >/etc/systemd/system/counter.service
# A daily job that was last due an hour ago. This node has not run it for two days.
printf '[Service]\nType=oneshot\nExecStart=/bin/sh -c "date >>/opt/engine/lab/jobs"\n' >/etc/systemd/system/job.service
printf '[Timer]\nOnCalendar=%s\nPersistent=true\n' "$(date -d '1 hour ago' +%H:%M)" >/etc/systemd/system/job.timer
mkdir -p /var/lib/systemd/timers
touch -d '2 days ago' /var/lib/systemd/timers/stamp-job.timer
systemctl daemon-reload
