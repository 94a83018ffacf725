# Runs the landing tier on Debian, and the default tier on Windows and macOS. See tests/README.md.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  landing:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: rust:bookworm
      # Chromium needs more shared memory than the default, and the tests leave processes for an init to reap.
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
      - run: git config --system --add safe.directory '*'
      - name: Install the toolchain in rust-toolchain.toml
        run: rustup toolchain install
      - name: Cache compiled dependencies
        uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - run: bash .ci/run
        env:
          # GitHub sets HOME to a folder of another user, and Firefox then refuses to run as root.
          HOME: /root
  default:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      # The fixtures are compared byte for byte.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      - name: Install the toolchain in rust-toolchain.toml
        run: rustup toolchain install
      - name: Cache compiled dependencies
        uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - run: cargo test --workspace --locked --no-fail-fast
