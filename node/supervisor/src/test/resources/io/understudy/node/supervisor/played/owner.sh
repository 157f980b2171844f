#!/bin/bash
# owner.sh HOST ARGUMENT...: the owner's Compose, in a mount namespace of its own. An agent heeds each Compose that can see its project, so
# this one sees no other test's host.
cd "$1" && mount -t tmpfs none "${1%/*}" && mkdir "$1" && mount --no-canonicalize --bind . "$1" && cd "$1/opt/engine" || exit
exec "$1/bin/docker-compose" --by-hand "${@:2}"
