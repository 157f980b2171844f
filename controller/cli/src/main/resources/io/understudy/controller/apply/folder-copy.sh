# shellcheck shell=bash
# The copy of the cluster's folder that root keeps on a node: three archives, of which the keys are sealed if the node's secrets are.
# NodeCopies appends one call to this text.
set -eo pipefail
umask 077

COPY=/var/lib/understudy-folder
PARTS=(keys debs programs)

sum() { sha256sum | cut -c-64; }

# ---- On the node that has the folder, as its owner

# pack FILE PART: the same files give the same bytes on every node.
pack() {
  local tar=(tar -c -h -f - --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -C "${1%/*}")
  if [ "$2" = keys ]; then
    "${tar[@]}" --exclude=authority/./{lock,backup} --transform='s,^[^/]*$,cluster.yaml,' -- "${1##*/}" authority/.
  else
    "${tar[@]}" --exclude='.*.part' "$2"
  fi
}
# sums_of_folder FILE: a folder without packages or programs is no reason to drop those of the copies.
sums_of_folder() {
  local part found
  for part in "${PARTS[@]}"; do
    [[ $part == keys || -n $(ls "${1%/*}/$part" 2>/dev/null) ]] || continue
    found=$(pack "$1" "$part" | sum)
    echo "$part $found"
  done
}

# ---- On every node, as root

has() { [[ -e $COPY/$1.tar || -e $COPY/$1.tar.cred ]]; } # PART
unsealed() { systemd-creds decrypt --name=folder "$1" -; } # FILE
stored() { if [ -e "$COPY/$1.tar" ]; then cat "$COPY/$1.tar"; else unsealed "$COPY/$1.tar.cred"; fi; } # PART

sums_of_copy() {
  local part
  for part in "${PARTS[@]}"; do
    if has "$part"; then echo "$part $(stored "$part" 2>/dev/null | sum)"; fi
  done
}

# put PART SUM: from standard input, completely or not at all. Before its installation, a node does not know whether to seal.
put() {
  local file=$COPY/$1.tar other=$COPY/$1.tar.cred found
  [ -e /etc/understudy/host.json ] || return 0
  mkdir -p "$COPY"
  trap 'rm -f "$COPY/.new"' EXIT
  if [ "$1" = keys ] && compgen -G '/etc/understudy/credentials/*.cred' >/dev/null; then
    other=$file file=$file.cred
    systemd-creds encrypt --name=folder - - >"$COPY/.new"
    found=$(unsealed "$COPY/.new" | sum)
  else
    cat >"$COPY/.new"
    found=$(sum <"$COPY/.new")
  fi
  [ "$found" = "$2" ] || { echo "$file arrived incomplete, or the folder has changed meanwhile"; exit 1; }
  sync "$COPY/.new"
  mv -f "$COPY/.new" "$file"
  rm -f "$other"
}

remove() { rm -rf "$COPY"; }

# restore FOLDER: into an empty one. Its owner gets the files also after a failure, so as to remove them.
restore() {
  local part
  cd "$1"
  trap 'chown -hR --reference=. .' EXIT
  for part in "${PARTS[@]}"; do
    if has "$part"; then stored "$part" | tar -xpmf -; fi
  done
  sync -f .
}
