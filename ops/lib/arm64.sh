# shellcheck shell=bash
# A daemon for an emulated arm64. Debian's qemu-user and Java are only unpacked, so this machine's dpkg and binfmt_misc stay as they are.
# Sourced after java.sh and debian.sh, not run.

# SC2153: ROOT comes from java.sh.
# shellcheck disable=SC2153
ARM64=$ROOT/target/lab/arm64-$SUITE
ARM64_INSTALLATION=$ARM64/installation${LAB_SLOT:+-$LAB_SLOT}

# unpack_debian NAME PACKAGE FOLDERS [OPTION...]: once; these folders of the package and of its dependencies. No script of theirs runs.
unpack_debian() {
  local folder=$ARM64/$1
  [ ! -d "$folder" ] || return 0
  make_debian "$folder.tar" "$2" --variant=extract "${@:4}"
  rm -rf "$folder.part"
  mkdir "$folder.part"
  # shellcheck disable=SC2086 # The folders are words.
  tar -C "$folder.part" --no-same-owner --no-same-permissions -xf "$folder.tar" $3
  rm "$folder.tar"
  mv "$folder.part" "$folder"
}

unpack_arm64() {
  command -v mmdebstrap >/dev/null || die "arm64 needs mmdebstrap; install it (Debian: apt-get install mmdebstrap)"
  unpack_debian qemu qemu-user ./usr/bin/qemu-aarch64
  unpack_debian java "openjdk-$JDK_MIN-jre-headless" "./usr/lib ./etc/java-$JDK_MIN-openjdk" --architectures=arm64
  ln -sfn usr/lib "$ARM64/java/lib"
  # qemu looks for a path below its prefix, but not for the target of a link.
  find "$ARM64/java/usr/lib/jvm" -lname '/etc/*' -printf '%p %l\n' | while read -r link target; do
    ln -sfr "$ARM64/java$target" "$link"
  done
}

# Lays the current build out as the package does, with a run time whose java starts the emulator.
install_for_arm64() {
  local node=$ARM64_INSTALLATION/node java=$ARM64_INSTALLATION/runtime/bin/java
  with_progress "Unpacking qemu-user and Java for arm64 (once)" locked arm64 unpack_arm64
  rm -rf "$ARM64_INSTALLATION"
  mkdir -p "$node" "${java%/*}"
  cp -r "$ROOT/node/bin" "$node"
  ln -s "$ROOT"/node/daemon/target/{lib,understudy-node-*.jar} "$node"
  # Java's helper for starting programs is one for arm64 too, which the kernel cannot run.
  # qemu's default processor has extensions that are slow to emulate.
  printf '#!/bin/bash\nexec %q -cpu neoverse-n1 -L %q %q -Djdk.lang.Process.launchMechanism=FORK "$@"\n' \
    "$ARM64/qemu/usr/bin/qemu-aarch64" "$ARM64/java" "$ARM64/java/usr/lib/jvm/java-$JDK_MIN-openjdk-arm64/bin/java" >"$java"
  chmod 755 "$java"
  "$ARM64/qemu/usr/bin/qemu-aarch64" --version | sed -n 1p
  "$java" --version
}
