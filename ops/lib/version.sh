# shellcheck shell=bash
# The version that programs and packages get; docs/development/packages.md explains its forms. Sourced by java.sh, not run.

# One line: the version of the last release, and the checksum of its sources.
RELEASE_RECORD=ops/packages/released

pom_version() {
  sed -n '/<artifactId>understudy<\/artifactId>/{n;s/.*<version>\(.*\)<\/version>.*/\1/p;q}' "$ROOT/pom.xml"
}

# on_sources COMMAND...: runs it in the checkout, with the paths that programs, packages and image are made of.
on_sources() (
  local path paths=()
  cd "$ROOT" || exit
  for path in pom.xml {proto,controller/*,node/*}/{pom.xml,src/main} {controller,node}/bin ops/{pom.xml,package,lib/components.sh} \
    ops/packages/{archive,copyright,understudy*} ops/image/{Containerfile,build,sysusers.conf,understudy-init}; do
    [ ! -e "$path" ] || paths+=("$path")
  done
  "$@" "${paths[@]}"
)

build_version() {
  local version released='' checksum='' side='~' commit dirty
  version=$(pom_version)
  [ ! -e "$ROOT/$RELEASE_RECORD" ] || read -r released checksum <"$ROOT/$RELEASE_RECORD"
  if [ "$released" = "$version" ]; then
    [ "$checksum" != "$(on_sources checksum_of)" ] || { echo "$version" && return; }
    side=+
  fi
  commit=$(on_sources env TZ=UTC git log -1 --no-show-signature --abbrev=8 --date=format-local:%Y%m%d%H%M%S --format=%cd.%h -- 2>/dev/null) || :
  [ -n "$commit" ] || { echo "$version${side}0.unknown" && return; }
  dirty=$(on_sources git status --porcelain --)
  echo "$version$side$commit${dirty:+.dirty}"
}

declare_release() {
  local version uncommitted
  version=$(pom_version)
  uncommitted=$(on_sources git status --porcelain --untracked-files --ignored --) || die "a release is declared in a git checkout"
  [ -z "$uncommitted" ] || die "a clone would have other sources; commit or remove these first:"$'\n'"$uncommitted"
  grep -qE "^## $version( |$)" "$ROOT/CHANGELOG.md" || die "CHANGELOG.md has no section \`## $version\`; write it first"
  echo "$version $(on_sources checksum_of)" >"$ROOT/$RELEASE_RECORD"
  echo "These sources are now version $version. Next: git add $RELEASE_RECORD, and commit it"
}

# remove_earlier_builds FOLDER PATTERN: `--debs` needs a folder with one version. A folder that the user has chosen stays as it is.
remove_earlier_builds() {
  [ ! "$1" -ef "$ROOT/target/packages" ] || find "$1/" -maxdepth 1 -type f -name "$2" -delete
}
