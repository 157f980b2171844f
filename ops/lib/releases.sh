# shellcheck shell=bash
# The released versions, and their builds for the upgrade tests. Sourced after java.sh, not run.

# What each release has stored. Its file "releases" lists their commits, oldest first.
FIXTURES=$ROOT/ops/proof/fixtures

last_release() { tail -n 1 "$FIXTURES/releases"; }

# build_former REVISION: sets FORMER to a checkout of it, built by its own scripts. The checkout is kept for the next run.
build_former() {
  local commit
  commit=$(git -C "$ROOT" rev-parse --verify --quiet "$1^{commit}") || die "git knows no tag or commit '$1' here"
  git -C "$ROOT" cat-file -e "$commit:ops/lib/java.sh" 2>/dev/null || die "$1 has no ops/lib/java.sh, which would build it"
  # Its scripts take Maven from the PATH.
  find_maven
  FORMER=$ROOT/target/lab/releases/${commit:0:12}
  with_progress "Preparing $1" locked releases check_out_and_build "$commit" || die "$1 could not be built here, see above"
}

check_out_and_build() { # COMMIT
  if [ ! -d "$FORMER" ]; then
    rm -rf "$FORMER.part"
    git clone --quiet --shared --no-checkout "$ROOT" "$FORMER.part" &&
      git -C "$FORMER.part" -c advice.detachedHead=false checkout --quiet "$1" && mv "$FORMER.part" "$FORMER" || return
  fi
  # shellcheck disable=SC2016 # the inner shell expands its own arguments
  bash -c '. "$1/ops/lib/java.sh" && find_jdk && build_if_needed' lab "$FORMER" </dev/null
}

# Sets FORMER_PACKAGES, unless it names a folder already: the packages of FORMER_RELEASE, by default of the last release.
make_former_packages() {
  local revision=${FORMER_RELEASE:-$(last_release)}
  export FORMER_PACKAGES=${FORMER_PACKAGES:-$ROOT/target/lab/releases/packages-$revision}
  [ ! -d "$FORMER_PACKAGES" ] || return 0
  build_former "$revision"
  { "$FORMER/ops/package" --out "$FORMER_PACKAGES.part" >/dev/null && mv "$FORMER_PACKAGES.part" "$FORMER_PACKAGES"; } ||
    die "the packages of $revision could not be built here, see above"
}
