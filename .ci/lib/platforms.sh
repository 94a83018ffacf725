# Helpers for compiling and running the program for other platforms.

windows_target=x86_64-pc-windows-gnu
x86_64_target=x86_64-unknown-linux-musl
arm64_target=aarch64-unknown-linux-musl

install_target() {
  rustup target list --installed | grep -x "$1" >/dev/null || rustup target add "$1"
}

# Runs Clippy for another platform. Nothing is linked, so the dependencies' C code is not compiled and no cross compiler is needed.
# Usage: cross_clippy TARGET CARGO_ARGUMENTS...
cross_clippy() {
  install_target "$1"
  TARGET_CC=true TARGET_CXX=true TARGET_AR=true SDKROOT=/ clippy --target "$@"
}

# Copies the book's sources. Without `demos-wasm` beside them, a program uses the demos that it embeds.
# Usage: copy_book CHECKOUT FOLDER
copy_book() {
  mkdir -p "$2"
  (cd "$1" && cp -R --parents site.toml content exercises book-theme static templates docs/examples/two-phase-commit/pack.wasm "$2")
}

# Checks out the last commit as Git does on Windows: with `core.autocrlf`, and with text files in place of symbolic links.
# Usage: check_out_as_on_windows FOLDER
check_out_as_on_windows() {
  git init --quiet "$1"
  git -C "$1" config core.autocrlf true
  git -C "$1" config core.symlinks false
  git -C "$1" fetch --quiet --depth 1 "$PWD" HEAD
  git -C "$1" checkout --quiet --force --detach FETCH_HEAD
}

# Creates a Wine prefix, and makes Cargo run Windows programs in it.
# Usage: start_wine PREFIX
start_wine() {
  export WINEPREFIX=$1 WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=' CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER=wine
  # Wine converts file names with the locale's encoding.
  export LC_ALL=C.UTF-8
  local library=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
  mkdir -p "$WINEPREFIX"
  wine wineboot --init
  [[ -f $library ]] || x86_64-w64-mingw32-gcc -shared -o "$library" .ci/lib/bcryptprimitives.c -ladvapi32
}

# Makes Cargo use musl's C compiler for a target, and a cross linker if it needs one.
# Usage: use_musl_compiler TARGET
use_musl_compiler() {
  local compiler=${1%%-*}-linux-musl-gcc
  command -v "$compiler" >/dev/null || { echo "$compiler was not found; on Debian, install musl-tools" >&2; return 1; }
  export "CC_${1//-/_}=$compiler"
  [[ $(uname -m) == aarch64 ]] || export CARGO_TARGET_AARCH64_UNKNOWN_LINUX_MUSL_LINKER=aarch64-linux-gnu-gcc
}

# Runs a released program without a cache, and with only RUN_PATH as its PATH. A Linux program for another processor runs in QEMU.
# Usage: run_for TARGET PROGRAM ARGUMENTS...
run_for() {
  local processor=${1%%-*} emulator
  if [[ $1 == *linux* && $processor != "$(uname -m)" ]]; then
    emulator=$(command -v "qemu-$processor") || { echo "qemu-$processor was not found; install qemu-user" >&2; return 1; }
    PATH=${RUN_PATH:-} SITE_GEN_CACHE='' "$emulator" "${@:2}"
  else
    PATH=${RUN_PATH:-} SITE_GEN_CACHE='' "${@:2}"
  fi
}
