# shellcheck shell=bash
# Fetches the build tools that apt does not provide in the needed version. Sourced by tools.sh, not run.

# Adoptium publishes addresses and checksums in github.com/adoptium/containers, 25/jdk/ubuntu/noble/Dockerfile.
TEMURIN_VERSION=25.0.5.1+2
TEMURIN_RELEASES=https://github.com/adoptium/temurin25-binaries/releases/download
declare -A TEMURIN_SHA256=(
  [x64]=760f91b22c3efc9bd1b64ff950598231be82928cc807e30691a0e7a2995a62c0
  [aarch64]=c37879e0d08eeb1baa69fcbb7758cd455b7b1c0ceab1e2a136ccb1713c530984
)

MAVEN_RELEASE=3.10.3
MAVEN_RELEASES=https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven
MAVEN_SHA256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1

# fetch_archive NAME URL SHA256 FOLDER OTHERWISE: the archive's content appears in the folder whole, or not at all.
fetch_archive() (
  name=$1 url=$2 checksum=$3 folder=$4 otherwise=$5
  work=$(mkdir -p "${folder%/*}" && mktemp -d "${folder%/*}/.download-XXXXXX") || die "${folder%/*} is not writable; $otherwise"
  trap 'rm -rf "$work"' EXIT
  with_progress "Downloading $name into $folder" \
    curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --speed-time 60 --output "$work/archive" "$url" ||
    die "$url could not be downloaded; check the network, or $otherwise"
  [ "$(sha256sum <"$work/archive")" = "$checksum  -" ] ||
    die "$url has another checksum than the pinned one, so it was discarded; try again, or $otherwise"
  { mkdir "$work/new" && tar -xzf "$work/archive" -C "$work/new" --strip-components=1 --no-same-owner && mv -T "$work/new" "$folder"; } ||
    die "$name could not be unpacked into $folder, see above"
)

# Into a folder in which locate_jdk looks.
fetch_temurin() (
  machine=${HOSTTYPE/x86_64/x64} otherwise="install a JDK $JDK_MIN yourself and set JAVA_HOME to it"
  url=$TEMURIN_RELEASES/jdk-${TEMURIN_VERSION/+/%2B}/OpenJDK${JDK_MIN}U-jdk_${machine}_linux_hotspot_${TEMURIN_VERSION/+/_}.tar.gz
  [ -n "${TEMURIN_SHA256[$machine]:-}" ] || die "no Temurin is pinned for $HOSTTYPE; $otherwise"
  fetch_archive "Temurin $TEMURIN_VERSION" "$url" "${TEMURIN_SHA256[$machine]}" "$HOME/.jdks/temurin-$TEMURIN_VERSION" "$otherwise"
)

fetch_maven() {
  fetch_archive "Maven $MAVEN_RELEASE" "$MAVEN_RELEASES/$MAVEN_RELEASE/apache-maven-$MAVEN_RELEASE-bin.tar.gz" "$MAVEN_SHA256" \
    "$HOME/$FETCHED_MAVEN" "put a Maven $MAVEN_MIN on the PATH yourself"
}
