# Builds a release archive for each platform when a version is tagged, and attaches the archives to the release.
# A manual run only builds and checks the archives.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  archive:
    strategy:
      fail-fast: false
      matrix:
        include:
          # The container keeps the required glibc version from rising with the runner's.
          - { os: ubuntu-latest, container: "rust:bookworm" }
          - { os: macos-latest, container: "" }
          - { os: windows-latest, container: "" }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    env:
      SITE_GEN_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      SITE_GEN_REVISION: ${{ github.sha }}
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
    if: github.ref_type == 'tag'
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
