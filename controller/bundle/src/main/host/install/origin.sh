# shellcheck shell=bash
# For install.sh beside it: it refuses a bundle from a foreign or outdated folder, and says when a planned change can stop orders. Sourced, not
# run; needs host.sh, and of install.sh TARGETS and FORCE, and of ensemble.sh ZOO_CFG.

# A line for each revision of the cluster's folder, oldest first: its hash, the authorities that issue, and those that are trusted.
REVISIONS=/etc/understudy/revisions
REVOKED=/etc/understudy/tls/revoked

on_both() { [[ -s $1 && -e $BUNDLE/files$1 ]]; } # TARGET
one_per_line() { awk '/^-----END/ { print text; text = "" } !/^-----/ { text = text $0 }' "$1"; } # FILE of certificates
other_authority() {
  local target
  for target in "${TARGETS[@]}"; do
    if [[ $target == */authority.@(crt|pem) ]] && on_both "$target"; then
      grep -qxFf <(one_per_line "$target") <(one_per_line "$BUNDLE/files$target") || return 0
    fi
  done
  return 1
}
other_tunnel_key() {
  local target
  for target in "${TARGETS[@]}"; do
    if [[ $target == /etc/wireguard/* && -e $INSTALLED ]] && on_both "$target"; then
      cmp -s <(grep '^PrivateKey' "$target") <(grep '^PrivateKey' "$BUNDLE/files$target") || return 0
    fi
  done
  return 1
}
# undoes_a_change: for a host of a version without revisions. The bundle lacks a revocation, the host's key, or the growth from one machine.
undoes_a_change() {
  { on_both "$REVOKED" && grep -qvxFf "$BUNDLE/files$REVOKED" <(grep -v '^#' "$REVOKED"); } || other_tunnel_key ||
    { on_both "$ZOO_CFG" && (($(grep -c '^server' "$ZOO_CFG") > 1 && $(grep -c '^server' "$BUNDLE/files$ZOO_CFG") == 1)); }
}
# skips_a_stage: this host and those that have the bundle's revision would not accept each other's certificates.
skips_a_stage() {
  local issuing trusted next_issuing next_trusted
  on_both "$REVISIONS" || return 1
  read -r _ issuing trusted < <(tail -n 1 "$REVISIONS")
  read -r _ next_issuing next_trusted < <(tail -n 1 "$BUNDLE/files$REVISIONS")
  [[ ,$trusted, != *,"$next_issuing",* || ,$next_trusted, != *,"$issuing",* ]]
}

refuse_folder() { # WHY
  fail "wrong folder: $1. Use the folder that was applied last, or rebuild it on a node with \`understudy cluster recover\`; if neither is possible, see runbooks/procedures/lost-host.md" WrongFolder
}
check_origin() {
  if $FORCE; then return 0; fi
  if on_both "$REVISIONS" && grep -qxF -- "$(tail -n 1 "$REVISIONS")" "$BUNDLE/files$REVISIONS"; then
    ! skips_a_stage || say Interrupts "interrupts: it has missed a stage of the authorities' rotation"
    ! other_tunnel_key || say Interrupts "interrupts: it gets a new tunnel key"
  elif other_authority; then
    refuse_folder "this host trusts another authority than that of the cluster's folder, and its bundle would split the cluster"
  elif on_both "$REVISIONS" || undoes_a_change; then
    refuse_folder "this host has changes that the cluster's folder lacks, and its bundle would undo them"
  fi
}
