# shellcheck shell=bash
# The one search for Java in a checkout: for the scripts of ops, and for the programs' start scripts. Sourced, not run.

JDK_MIN=25

# Sets caller to the home of the user who has typed sudo. The labs run through sudo, with the tools that this user has fetched.
find_caller() {
  caller=/nonexistent
  [ -z "${SUDO_USER:-}" ] || IFS=: read -r _ _ _ _ _ caller _ < <(getent passwd "$SUDO_USER") || :
}

# Sets jdk to the folder of a JDK 25, or else of a newer one; fails when there is none. It reads the release files, because asking java itself
# would take as long as a short command.
locate_jdk() {
  local candidate caller pattern=$'\nJAVA_VERSION="([0-9]+)'
  jdk=''
  find_caller
  for candidate in "${JAVA_HOME:-}" PATH /usr/lib/jvm/* /opt/java/* /opt/jdk* {"${HOME:-/nonexistent}","$caller"}/{.sdkman/candidates/java,.jdks}/*; do
    if [ "$candidate" = PATH ]; then
      candidate=$(readlink -f "$(command -v java)") || continue
      candidate=${candidate%/bin/java}
    fi
    [[ -x $candidate/bin/javac && -r $candidate/release && $'\n'$(<"$candidate/release") =~ $pattern ]] || continue
    if ((BASH_REMATCH[1] == JDK_MIN)); then
      jdk=$candidate
      break
    elif ((BASH_REMATCH[1] > JDK_MIN)); then
      jdk=${jdk:-$candidate}
    fi
  done
  [ -n "$jdk" ]
}
