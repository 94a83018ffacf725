#!/usr/bin/env bash
# Checks that the style sheets and scripts are formatted with Prettier, or formats them. Run `npm ci` in this folder first.
# Usage: tests/lint/prettier.sh --check | --write
set -euo pipefail
cd "$(dirname "$0")/../.."

excluded=(
  # These predate the check, like the scripts in exempt.txt.
  static/{style,demo,formula}.css site-gen/src/serve/live.css
  # `demo svg` copies rules line by line from the first into the second.
  static/drawing.css demos-wasm/engine/src/cli/picture.css
  # Vendored code and fixtures don't change.
  demos-wasm/exercise/src/vendor tests/compat/fixtures tests/fixtures site-gen/tests/adapters
  # Readers see the text of these files, and their links depend on it.
  exercises tests/exercises/site
)

git ls-files --cached --others --exclude-standard '*.css' '*.js' '*.mjs' "${excluded[@]/#/:!}" |
  grep -vxFf tests/lint/exempt.txt |
  xargs tests/lint/node_modules/.bin/prettier --no-config --print-width 140 --log-level warn "${1:?use --check or --write}"
