# Runs the steps of .ci/run and reports their results. A step is a function named `step_NAME`.

# Prints each step with the first line of the comment above its function.
list_steps() {
  awk '/^# / && !comment { comment = substr($0, 3) }
    /^step_/ { sub(/^step_/, ""); sub(/\(.*/, ""); printf "%-14s %s\n", $0, comment }
    !/^#/ { comment = "" }' .ci/lib/steps.sh
}

# Prints `ok`, `FAILED` or `BLOCKED`, or nothing for a step that has not finished.
result_of() {
  [[ ! -f $results/summary ]] || awk -v step="$1" '$1 == step { print $2 }' "$results/summary"
}

# Runs a step until its first failing command, and labels its output. Bash ignores `set -e` inside a condition, so never call
# this from `if`, `&&` or `||`.
run_step() {
  local name=$1 start=$SECONDS result=ok prerequisite
  for prerequisite in ${prerequisites[$name]:-}; do
    [[ $(result_of "$prerequisite") == ok ]] || result=BLOCKED
  done
  if [[ $result == ok ]]; then
    echo "=== $name"
    (
      set -e
      has_failed=false
      "step_$name"
      [[ $has_failed == false ]]
    ) </dev/null 2>&1 3>&- | tee "$results/$name.log" | sed -u "s/^/[$name] /"
    [[ ${PIPESTATUS[0]} == 0 ]] || result=FAILED
  fi
  echo "=== $name: $result, $((SECONDS - start)) s"
  echo "$name $result $((SECONDS - start))" >>"$results/summary"
}

# Runs a program. If it fails, the step continues, and fails at its end.
check() {
  "$@" || { echo "failed: $*"; has_failed=true; }
}

is_ready() {
  local prerequisite
  for prerequisite in ${prerequisites[$1]:-}; do
    [[ -n $(result_of "$prerequisite") ]] || return
  done
}

# Runs the steps that no other process takes, one at a time. It always chooses the first step that is ready.
run_steps() {
  local name is_waiting=true
  while $is_waiting; do
    is_waiting=false
    for name in $1; do
      [[ ! -d $scratch/taken/$name ]] || continue
      is_waiting=true
      # Only one process can create the folder.
      if is_ready "$name" && mkdir "$scratch/taken/$name" 2>/dev/null; then
        run_step "$name"
        continue 2
      fi
    done
    if $is_waiting; then sleep 1; fi
  done
}

# Fails if a step is listed before one of its prerequisites, for which it might wait forever.
# Usage: check_order STAGE...
check_order() {
  local stage name prerequisite earlier=' '
  for stage; do
    for name in ${stage//|/}; do
      for prerequisite in ${prerequisites[$name]:-}; do
        [[ $earlier == *" $prerequisite "* ]] || { echo "list '$prerequisite' before '$name' in .ci/run" >&2; return 2; }
      done
      earlier+="$name "
    done
  done
}

# Runs 'a b', or 'a b | c d' with both sides at once. Unlike a background job, a pipeline can be interrupted with Ctrl+C.
run_stage() {
  if [[ $1 == *'|'* ]]; then
    { run_steps "${1%|*}" >&3 | run_steps "${1#*|}"; } 3>&1
  else
    run_steps "$1"
  fi
}

run_with_prerequisites() {
  local name needed
  for name; do
    [[ -z $(result_of "$name") ]] || continue
    read -ra needed <<<"${prerequisites[$name]:-}"
    run_with_prerequisites "${needed[@]}"
    run_step "$name"
  done
}

# Prints the end of each failed step's log and a table of all steps. Fails unless every step passed.
summarize() {
  local name result seconds failed=()
  while read -r name result seconds; do
    [[ $result == ok ]] || failed+=("$name")
    [[ $result == FAILED ]] || continue
    printf '\n=== the end of %s\n' "$results/$name.log"
    tail -n 30 "$results/$name.log"
    grep -E '^test .* FAILED$' "$results/$name.log"
  done <"$results/summary"

  printf '\n%-14s %-8s %6s\n' step result time
  while read -r name result seconds; do
    printf '%-14s %-8s %3d:%02d\n' "$name" "$result" $((seconds / 60)) $((seconds % 60))
  done <"$results/summary"
  printf '%-23s %3d:%02d\n' 'elapsed' $((SECONDS / 60)) $((SECONDS % 60))

  [[ ${#failed[@]} -gt 0 ]] || return 0
  if $is_full; then failed=(--full "${failed[@]}"); fi
  printf '\nTo repeat what did not pass: .ci/run %s\n' "${failed[*]}"
  return 1
}
