# Builds a release archive for each platform when a version is tagged, and attaches the archives to the release.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  archive:
    strategy:
      fail-fast: false
      matrix:
        # The program needs at least the glibc that it was built with, so Linux uses the older image.
        os: [ubuntu-22.04, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - name: Install the toolchain in rust-toolchain.toml
        run: rustup toolchain install
      - name: Build and check the archive
        run: |
          archive=$(bash .ci/archive archives)
          bash .ci/check-archive "$archive" "$RUNNER_TEMP/check"
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          path: archives
  release:
    needs: archive
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          path: archives
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" archives/* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
