#!/bin/sh
# What the engines' owner does on each node, in /opt/engine: set-up.sh ACCOUNT
set -eu

id trader >/dev/null 2>&1 || useradd --uid 2000 trader
for store in json sqlite; do
  printf '[Service]\nUser=trader\nExecStart=/usr/bin/node /opt/engine/recorder.cjs %s\nRestart=always\n' $store >/etc/systemd/system/$store.service
done
# Each minute, one job that is made up for and one that is not. Both take a while.
for job in late skipped; do
  printf '[Service]\nType=oneshot\nExecStart=/bin/sh /opt/engine/job.sh %s\n' $job >/etc/systemd/system/$job.service
  printf '[Timer]\nOnCalendar=minutely\nAccuracySec=100ms\n' >/etc/systemd/system/$job.timer
done
echo Persistent=true >>/etc/systemd/system/late.timer
systemctl daemon-reload

mkdir -p lab state
hostname >lab/node
echo "$1" >lab/account
echo 1000 >lab/pause
touch lab/log
chown -R trader lab state

# No registry is in reach, so the image is made of this host's own files.
systemctl --quiet enable --now docker
ln -sfn "$(echo /usr/lib/postgresql/[0-9]*/bin)" /usr/lib/postgresql/bin
{
  for program in /usr/bin/node /usr/lib/postgresql/bin/postgres /usr/lib/postgresql/bin/psql; do
    ldd $program | grep -o '/[^ ]*'
  done | sort -u
  echo /usr/bin/node
} | tar -chPf /run/image.tar -T - /usr/share/nodejs /etc/passwd /etc/group /usr/share/zoneinfo/Etc
tar -rPf /run/image.tar /usr/lib/postgresql /usr/share/postgresql
docker import /run/image.tar recorder
rm /run/image.tar
