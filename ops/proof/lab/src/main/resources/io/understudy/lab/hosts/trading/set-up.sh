#!/bin/sh
# Makes the two images in /opt/trading from this host's own files, since no registry is in reach: set-up.sh RUNTIME-PACKAGE
set -eu
dpkg-deb --extract "$1" unpacked
mv unpacked/opt/understudy/runtime java
rm -r unpacked "$1"
systemctl --quiet enable --now docker
libraries() { ldd "$@" 2>/dev/null | grep -o '[[:space:]]/\(usr/\)\?lib[^ ]*' | tr -d '[:blank:]' | sort -u; }
libraries java/bin/java java/lib/*.so java/lib/server/*.so | tar -chP -T - /etc/passwd | docker import - ib-gateway
libraries /usr/bin/node | tar -chP --mtime=@0 --sort=name -T - /usr/bin/node /usr/share/nodejs trader.cjs | docker import - engine
