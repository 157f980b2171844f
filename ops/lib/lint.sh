#!/usr/bin/env bash
# Checks everything that is not Java: shell scripts, documents, Perl, JavaScript and the .proto files. Installs the linters that are missing.
# For each check that cannot run, it prints a line that begins with SKIPPED. Exit status 1 when a check finds something.
#
# ESLint and buf come from npm, in the versions of lint/package-lock.json. Only the first run needs a network.
set -euo pipefail

# shellcheck source-path=SCRIPTDIR source=java.sh
. "$(dirname "${BASH_SOURCE[0]}")/java.sh"
# shellcheck source-path=SCRIPTDIR source=tools.sh
. "$ROOT/ops/lib/tools.sh"

RULES=ops/lib/lint
FETCHED=target/lint
FAILED=()

sources() { # TEST...: the files of the repository that pass these tests of find.
  find . \( -name .git -o -name target -o -name node_modules \) -prune -o -type f "$@"
}

# Scripts are known by their first line; a script that is only sourced names its shell for shellcheck.
scripts_with() { sources -exec grep -lIE -m1 "$1" {} +; }

check_shell() {
  local files
  mapfile -t files < <(scripts_with '^(#!.*[/ ](ba)?sh( |$)|# shellcheck shell=)')
  shellcheck -x "${files[@]}" && ops/lib/columns.sh "${files[@]}" && echo "${#files[@]} shell scripts checked"
}

check_perl() {
  local files file said
  mapfile -t files < <(scripts_with '^(#!.*[/ ]perl( |$)|package [A-Z][A-Za-z]*;$)')
  for file in "${files[@]}"; do
    said=$(perl -wc "$file" 2>&1)
    # A warning does not change the exit status.
    [ "$said" = "$file syntax OK" ] || { echo "$said"; return 1; }
  done
  perlcritic --quiet --profile "$RULES/perlcriticrc" "${files[@]}" </dev/null && echo "${#files[@]} Perl scripts checked"
}

check_javascript() {
  local files
  mapfile -t files < <(sources \( -name '*.js' -o -name '*.[cm]js' \) -print)
  NODE_PATH=$FETCHED/node_modules "$FETCHED/node_modules/.bin/eslint" --config "$RULES/eslint.config.cjs" --max-warnings 0 "${files[@]}" &&
    echo "${#files[@]} JavaScript files checked"
}

check_facts() {
  diff <(node -p 'require("./ops/proof/paper/facts.cjs").table()') <(sed -n '/facts:begin/,/facts:end/{/^|/p}' docs/install/ibkr.md) ||
    { echo "docs/install/ibkr.md: the table of facts needs the lines marked with <, from ops/proof/paper/facts.cjs"; return 1; }
}

check_proto() {
  (cd proto && "$ROOT/$FETCHED/node_modules/.bin/buf" lint) && echo "$(sources -name '*.proto' -print | wc -l) .proto files checked"
}

# The copy of the lock file is made last, so an interrupted fetch is repeated. No package's installation script is run.
fetch_linters() {
  ! cmp -s "$RULES/package-lock.json" "$FETCHED/fetched" || return 0
  rm -rf "$FETCHED" && mkdir -p "$FETCHED" && cp "$RULES"/package{,-lock}.json "$FETCHED/" &&
    npm ci --prefix "$FETCHED" --include=dev --prefer-offline --ignore-scripts --engine-strict --no-audit --no-fund --no-update-notifier \
      --fetch-retries=1 --loglevel=error </dev/null >/dev/null &&
    cp "$RULES/package-lock.json" "$FETCHED/fetched"
}

# check WHAT COMMAND [PACKAGE...]: runs the command if those packages are there.
check() {
  local what=$1 command=$2 absent
  shift 2
  mapfile -t absent < <(missing "$@")
  if [ ${#absent[@]} -gt 0 ]; then
    echo "SKIPPED the check of $what, without ${absent[*]}: $(install_command "${absent[@]}")"
  elif [[ " $* " == *' npm '* ]] && ! $HAVE_LINTERS; then
    echo "SKIPPED the check of $what: npm could not fetch its linter, which needs Node.js 26 or later; run ops/lib/lint.sh with a network"
  else
    "$command" || FAILED+=("$what")
  fi
}

help_if_asked "$@"
[ $# -eq 0 ] || die "takes no arguments (got: $*)"
cd "$ROOT"
provide "${LINT_TOOLS[@]}"
HAVE_LINTERS=false
if [ -z "$(missing nodejs npm)" ] && fetch_linters; then HAVE_LINTERS=true; fi

check "shell scripts" check_shell shellcheck
check documents ops/lib/markdown.sh
check "the table of facts" check_facts nodejs
check Perl check_perl libperl-critic-perl
check JavaScript check_javascript nodejs npm
check ".proto files" check_proto nodejs npm

for what in "${FAILED[@]}"; do
  note "the check of $what failed, see above"
done
[ ${#FAILED[@]} -eq 0 ]
