# shellcheck shell=bash
# For LAB_SYSTEM=next: Debian's own uutils and sudo-rs in place of coreutils and sudo, as on the next Ubuntu, and containerd's image store,
# which is the default of Docker 29. Sourced by world.sh, not run.

UUTILS=/usr/lib/cargo/bin/coreutils
# These stay GNU's, because Debian 13's uutils 0.0.30 is at fault. The commits are those of uutils that correct it.
#   install   `install -T` says "Unimplemented feature". Corrected in 0.2.0 (68c91c17ba, 190ddd105c).
#   mv        `mv -fT LINK LINK-TO-A-FOLDER` says "Not a directory". Corrected in 0.2.0 (c3a1fdfb7b).
#   timeout   `timeout -k 10 1 sleep 3` exits with 125, not 124, and `timeout --signal=KILL` kills nothing. By its sources, 0.8.0 kills the
#             program. But up to 0.10.0, that signal spares the program's children, and the exit status is 124, not 137.
GNU_TOOLS=(install mv timeout)

is_next() { [ "${LAB_SYSTEM:-}" = next ]; }

# Prints the programs of coreutils that uutils replaces.
replaced_tools() {
  local tool
  for tool in "$WORLD/root$UUTILS"/*; do
    tool=${tool##*/}
    [[ " ${GNU_TOOLS[*]} " == *" $tool "* ]] || grep -xE "/usr/s?bin/${tool/[/\\[}" "$WORLD/root/var/lib/dpkg/info/coreutils.list" || :
  done
}

# Changes the shared root before any host boots.
make_root_next() {
  local path
  for path in $(replaced_tools); do ln -sf /usr/bin/coreutils "$WORLD/root$path"; done
  ln -sf sudo-rs "$WORLD/root/usr/bin/sudo"
  mkdir -p "$WORLD/root/etc/docker"
  echo '{"features": {"containerd-snapshotter": true}}' >"$WORLD/root/etc/docker/daemon.json"
}

# Asks the hosts after a story, because an installation or a setting may have undone one of the three. Prints their versions.
expect_next() {
  local host tools uutils sudo docker
  mapfile -t tools < <(replaced_tools)
  for host in $(hosts); do
    uutils=$(on "$host" ls --version) sudo=$(on "$host" sudo --version 2>&1) docker=''
    [[ $(on "$host" readlink -f "${tools[@]}" | sort -u) == /usr/bin/coreutils ]] || die "$host does not use uutils"
    [[ $sudo == sudo-rs* ]] || die "$host does not use sudo-rs"
    if [[ $(role "$host") == @(primary|standby) ]]; then
      docker=$(on "$host" docker info --format 'Docker {{.ServerVersion}} with {{.Images}} images in {{.DriverStatus}}')
      [[ $docker == *io.containerd.snapshotter* && $docker != *' 0 images'* ]] || die "$host has no image in containerd's store: $docker"
    fi
    echo "$host: uutils ${uutils##* } for ${#tools[@]} tools, $sudo, $(on "$host" nft --version)${docker:+, $docker}"
  done
}
