# shellcheck shell=bash
# What .ci/run and .ci/long share. Every step runs, whichever tests fail, and the report at the end decides the exit status.

# begin DIRECTORY: empties the directory for this run's logs.
begin() {
  results=$PWD/$1 failed_steps=() times=()
  rm -rf "$results"
  mkdir -p "$results"
}

# step NAME COMMAND...
step() {
  local name=$1 started=$SECONDS
  shift
  "$@" 2>&1 | tee "$results/$name.log" || failed_steps+=("$name")
  # Maven ignores these failures on request. The journal misses those of a JVM that ran no class.
  ! grep -aqE '^\[ERROR\] (Tests run:|There are test failures|There was a timeout)' "$results/$name.log" || failed_steps+=("$name's tests")
  times+=("$name: $(duration $((SECONDS - started)))")
}

# maven ARGUMENT...
maven() {
  # In a module that runs no test, Failsafe would report the failures of an earlier run.
  find . -name target -prune -exec rm -f {}/failsafe-reports/failsafe-summary.xml \;
  mvn -B -ntp --fail-at-end -Dmaven.test.failure.ignore -Dmilena.clients.required=true \
    -Dmilena.test.journal="$results/journal" -Dmilena.test.starts="$results/server-starts" "$@"
}

duration() {
  echo "$(($1 / 60)) min $(($1 % 60)) s"
}

# report [EXPECTED_SKIPS]: without the file, no JUnit test was to run. Failures come last, because a long log is often read only from its end.
report() {
  printf '%s\n' "" "${times[@]}" "in all: $(duration "$SECONDS")"
  [ ! -f "$results/server-starts" ] || echo "Application server starts: $(grep -c '^start' "$results/server-starts")"
  [ $# = 0 ] || java -cp arquillian-tests/support/target/classes org.milena.testing.report.TestReport "$results/journal" "$1" || failed_steps+=(report)
  [ ${#failed_steps[@]} = 0 ] && return
  grep -ah '^\[ERROR\] Failed to execute goal' "$results"/*.log | cut -c1-400 || true
  printf 'FAILED STEP: %s\n' "${failed_steps[@]}"
  return 1
}
