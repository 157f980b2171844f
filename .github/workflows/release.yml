# Tests a tag, and drafts its release for amd64 and arm64. Checked with actionlint; it has never run.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Temurin needs an older C library than a distribution's JDK, so its packages also run on Debian 12.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v6
        with:
          node-version: '26'
      # The tests' PostgreSQL is a build for amd64.
      - if: runner.arch == 'X64'
        run: ./ops/test analysis && ./ops/test
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring dpkg-dev iproute2 mmdebstrap podman runc
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ./ops/package release --tag "$GITHUB_REF_NAME" --out release
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: release
          if-no-files-found: error
  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
      - name: Join both builds; what suits every architecture comes from amd64
        run: |
          for build in ubuntu-*; do (cd "$build" && sha256sum --check SHA256SUMS); done
          mv ubuntu-24.04-arm/*_arm64.* ubuntu-24.04/
          cd ubuntu-24.04 && sha256sum understudy* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --generate-notes ubuntu-24.04/*
        env:
          GH_TOKEN: ${{ github.token }}
