# shellcheck shell=bash
# Runs the stages of .ci/run, and reports their results and times. Source this file from the repository root.

logs=target/ci

# Formats seconds as 1:05.
minutes() {
  printf '%d:%02d' $(($1 / 60)) $(($1 % 60))
}

# Usage: stage NAME COMMAND...
# Runs a command with its output in a log file, and records the result. A failure does not stop later stages.
stage() {
  local name=$1 output=$logs/${1// /-}.log began=$SECONDS result=passed status
  shift
  [[ $name =~ ${STAGES:-.} ]] || return 0
  echo "started: $name"
  # Bash would ignore "set -e" inside the command if this were a condition.
  set +e
  (
    set -e
    "$@"
  ) >"$output" 2>&1 </dev/null
  status=$?
  set -e
  if [ "$status" -ne 0 ]; then
    result=FAILED
    printf '== The end of %s\n%s\n' "$output" "$(tail -n 150 -- "$output")"
  fi
  # Shows what was skipped, and the totals of Surefire and Node.
  grep -E '^\.ci/[a-z-]+: |^skipping |^\[[A-Z]+\] Tests run: [0-9]+, .*Skipped: [0-9]+$|^ℹ (pass|fail|skipped) ' -- "$output" || true
  printf '%6s  %s  %s\n' "$(minutes $((SECONDS - began)))" "$result" "$name" | tee -a "$logs/stages"
}

# Usage: stage_if TAGS NAME COMMAND...
# Runs a stage if this machine has the programs of these tags.
stage_if() {
  local tags
  read -ra tags <<<"$1"
  ! can_run "${tags[@]}" || stage "${@:2}"
}

# Usage: timed_part NAME
timed_part() {
  local began=$SECONDS
  "part_$1"
  printf '%6s  for the part %s\n' "$(minutes $((SECONDS - began)))" "$1" | tee -a "$logs/stages"
}

# Usage: has_failed [NAME]
has_failed() {
  grep -q " FAILED  ${1:-}" "$logs/stages"
}

# Prints the last output of each Java test class that has failed.
print_failed_output() {
  local report name output
  for report in $(grep -lE '<(failure|error)' target/{,readers/}{surefire,failsafe}-reports/TEST-*.xml 2>/dev/null); do
    name=${report##*/TEST-}
    output=${report%/*}/${name%.xml}-output.txt
    if [ -s "$output" ]; then
      echo "== ${name%.xml}"
      tail -n 60 "$output"
    fi
  done
}

# Reads the JUnit XML reports of the Java and browser tests.
print_slowest_tests() {
  find target -maxdepth 3 -path '*-reports/TEST-*.xml' -exec awk '
    function attribute(name) {
      return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
    }
    /<testcase / {
      class = attribute("classname")
      sub(/^test$/, "browser", class)
      sub(/.*\./, "", class)
      seconds = attribute("time")
      gsub(/,/, "", seconds)
      printf "%6.1f s  %s: %s\n", seconds, class, attribute("name")
    }' {} + | LC_ALL=C sort -rn | sed -n 1,10p
}

print_summary() {
  print_failed_output
  printf '\nSlowest tests\n'
  print_slowest_tests
  printf '\nStages\n'
  cat "$logs/stages"
  printf '%6s  in total; some stages run in parallel\n' "$(minutes "$SECONDS")"
  [ -z "${SEED:-}" ] || echo "The random tests ran with SEED=$SEED."
}
