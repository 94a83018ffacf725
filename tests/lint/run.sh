#!/usr/bin/env bash
# Lints and type-checks the JavaScript and Python files, except frozen fixtures and those in exempt.txt, which predate these checks.
# Also checks every published script and style sheet against the supported browsers, and the formatting of the newer ones.
# Usage: tests/lint/run.sh FOLDER    (where the Python tools are installed)
set -euo pipefail
cd "$(dirname "$0")/../.."
lint=tests/lint
vendor=demos-wasm/exercise/src/vendor
# These scripts run in Node.js.
grader=site-gen/grader
# Solutions and models run in a sandbox, not in a page, and many are wrong on purpose.
interpreted=(':!exercises' ':!tests/exercises/site' ":!$vendor")

files() {
  git ls-files --cached --others --exclude-standard "$@" "${interpreted[@]}" ':!tests/compat/fixtures' | { grep -vxFf "$lint/exempt.txt" || true; }
}

published() {
  git ls-files --cached --others --exclude-standard "$1" "${interpreted[@]}" ':!tests' ':!*/tests/*'
}

npm ci --prefix "$lint" --ignore-scripts --no-audit --no-fund
python3 -m venv "$1/venv"
"$1/venv/bin/pip" install --quiet --disable-pip-version-check --requirement "$lint/requirements.txt"

status=0
cmp "$vendor/acorn.js" "$lint/node_modules/acorn/dist/acorn.js" || status=1
cmp "$vendor/acorn-LICENSE" "$lint/node_modules/acorn/LICENSE" || status=1
files '*.js' '*.mjs' | xargs -r "$lint/node_modules/.bin/eslint" --config "$lint/eslint.config.mjs" --max-warnings 0 || status=1
tsc=("$lint/node_modules/.bin/tsc" --allowJs --checkJs --noEmit --strict)
files '*.js' '*.mjs' ':!tests' ':!*/tests/*' ":!$grader" | xargs -r "${tsc[@]}" --target es2023 --module es2022 || status=1
"${tsc[@]}" --target esnext --module nodenext --typeRoots "$lint/node_modules/@types" --types node "$grader"/*.mjs || status=1
published '*.js' | xargs "$lint/node_modules/.bin/eslint" --config "$lint/eslint.compat.config.mjs" || status=1
published '*.css' | xargs "$lint/node_modules/.bin/stylelint" --config "$lint/stylelint.config.mjs" || status=1
bash "$lint/prettier.sh" --check || status=1
files '*.py' | xargs -r "$1/venv/bin/ruff" check --no-cache || status=1
files '*.py' | xargs -r "$1/venv/bin/mypy" --follow-imports silent --cache-dir "$1/mypy" || status=1
exit "$status"
