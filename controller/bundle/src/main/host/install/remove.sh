#!/usr/bin/env bash
# Root's steps of `understudy cluster remove` on one host. That command decides their order, and runs them from this host's bundle.
# Each can be repeated. After a failure, the last line says why.
#
#   remove.sh startable AGENT...                   changes nothing; fails if "start" would lack something
#   remove.sh places AGENT                         changes nothing; prints where its services may have written files here
#   remove.sh cron                                 changes nothing; prints where a cron line needs a leader
#   remove.sh place SOCKET EPOCH SEQUENCE MILLIS   lets the copier put that copy in place, and set this node's own state aside
#   remove.sh stop                                 stops the daemon for good, and then the engines and the user's own gateways
#   remove.sh uninstall [--keep-packages]          runs uninstall.sh, and moves the cluster's data to /var/lib/understudy-removed
#   remove.sh start AGENT...                       starts the project as its owner does
set -uo pipefail

BUNDLE=$(cd "$(dirname "$0")" && pwd -P)
BUNDLED=$BUNDLE/files/etc/understudy

agent() { bash "$BUNDLED/engine-agent.sh" "$@"; } # AGENT VERB
refuse() { echo "$1"; exit 1; } # SENTENCE

# The agents are asked, and not the daemon's last trial: that may be older than a prune, and a later run has no daemon.
startable() { # AGENT...
  local name found lack
  for name; do
    found=$(agent "$name" preview) || refuse "The check of $name has failed: ${found##*$'\n'}"
    lack=$(awk -F'\t' '$1 ~ /^(EngineMissing|ToolFailed|NotPermitted)$/ { print $2 " Remedy: " $3; exit }' <<<"$found")
    [ -z "$lack" ] || refuse "$lack"
    [[ $name == *.gateway ]] || continue
    found=$(agent "$name" serve <<<ready)
    found=${found/#ok, but/error:}
    [[ $found == ok* ]] || refuse "The gateway is not ready: ${found#error: }"
  done
}

# The preview leaves out what engine.local names, so it gets a declaration without that key.
preview_all() ( # AGENT
  copy=$(mktemp -d -p "$BUNDLE") || exit
  trap 'rm -rf "$copy"' EXIT
  cp "$BUNDLED"/engine-* "$copy" && sed -i '/^stays=/d' "$copy/engine-$1.conf" && bash "$copy/engine-agent.sh" "$1" preview
)

# What engine.local names within a folder of code or state is no mount, so no preview has it.
local_entries() ( # AGENT
  shopt -s globstar dotglob nullglob
  LC_ALL=C
  # shellcheck disable=SC2013 # The entries are words and patterns.
  for path in $(sed -n "s/^stays='\(.*\)'$/\1/p" "$BUNDLED/engine-$1.conf"); do
    [[ $path != /* ]] || printf 'Place\tlocal\t%s\n' "$path"
  done
)

# The user "-" has what each node needs of its own. A volume without a name has no path, and may have files.
places() { # AGENT
  local found kind user path
  found=$(preview_all "$1") || refuse "${found##*$'\n'}"
  if ! grep -q $'^Place\t' <<<"$found"; then
    awk -F'\t' '$1 ~ /^(EngineMissing|ToolFailed|NotPermitted)$/ { print $2; exit 1 }' <<<"$found"
    return
  fi
  while IFS=$'\t' read -r kind user path _; do
    [[ $kind == Place && $user != '- '* ]] || continue
    [[ $path == /* && -z $(find -H "$path" -xdev -type f -print -quit 2>/dev/null) ]] || printf 'Data\t%s\n' "$path"
  done < <(echo "$found"; local_entries "$1") | awk '!seen[$0]++'
}

# The line itself may hold a password.
cron() {
  local file
  for file in /etc/crontab /etc/cron.d/* /var/spool/cron/crontabs/*; do
    [ -f "$file" ] || continue
    awk '!/^[ \t]*#/ && index($0, "/run/understudy-engine/") { print "Cron\tline " FNR " of " FILENAME }' "$file" || exit
  done
}

# Every Debian has this part of Perl.
place() { # SOCKET EPOCH SEQUENCE MILLIS
  perl -MIO::Socket::UNIX -e '
    my $copier = IO::Socket::UNIX->new(shift) or die "the copier does not answer\n";
    print $copier "place @ARGV\n";
    while (<$copier>) { exit if /^end/; die $_ if /^error/ }
    die "the copier has hung up\n"' "$@"
}

# An agent's stop also takes the restart policies away.
stop() {
  local conf name said
  [ ! -e /etc/systemd/system/understudyd.service ] || systemctl disable --quiet --now understudyd.service || exit
  for conf in /etc/understudy/engine-*.conf; do
    [ -e "$conf" ] || continue
    # Version 0.4.0 may still run the project with Podman.
    if grep -q '^compose=.' "$conf" && ! command -v docker podman >/dev/null; then continue; fi
    name=${conf##*/engine-}
    name=${name%.conf}
    said=$(/etc/understudy/engine-agent.sh "$name" serve <<<stop)
    [[ $said == ok* ]] || refuse "$name: $said"
  done
}

# A later cluster must not take the records and copies for its own.
move_data() {
  local folder kept
  kept=/var/lib/understudy-removed/$(date +%F-%H%M%S)
  for folder in /var/lib/understudy{,-state,-sync,-folder,-zookeeper}; do
    [ -e "$folder" ] || continue
    install -d -m 700 "$kept" && mv "$folder" "$kept" || exit
  done
}
# One that is absent, or that a container still uses, does no harm.
remove_gateway_networks() {
  local network
  sed -n 's/^bridge=\(..*\)/\1/p' "$BUNDLED"/engine-*.gateway.conf 2>/dev/null | while read -r network; do
    docker network rm "$network"
  done
  return 0
}
uninstall() { # OPTION...
  # A host that was never installed may have a tunnel of its own with our name.
  if [[ -d /etc/understudy || -d /var/lib/understudy-zookeeper ]]; then
    bash "$BUNDLE/uninstall.sh" "$@" || exit
    move_data
  fi
  remove_gateway_networks
}

start() { # AGENT...
  local name
  for name; do agent "$name" restore || exit; done
}

case ${1:-} in
  startable) startable "${@:2}" ;;
  places) places "${@:2}" ;;
  cron) cron ;;
  place) place "${@:2}" ;;
  stop) stop ;;
  uninstall) uninstall "${@:2}" ;;
  start) start "${@:2}" ;;
  *) echo "${0##*/} is a part of understudy cluster remove; to remove this host by hand, run uninstall.sh" >&2; exit 2 ;;
esac
