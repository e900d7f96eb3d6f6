# shellcheck shell=bash
# shellcheck disable=SC2154 # tools.bash sets $excluded.
# The commands that the stages of .ci/run consist of. Source this file from the repository root.

# The Maven options that every run of the Java tests gets.
test_options=(${COVERAGE:+-Pcoverage} ${SEED:+"-Dgotourl.seed=$SEED"})

lint_scripts() {
  if can_run lint; then
    git grep -lIzE '^#!.*(bash|/sh)$' | xargs -0 shellcheck -x -P SCRIPTDIR --severity=warning .ci/*.bash .ci/guest/*.bash
    git ls-files -z '*.py' | xargs -0 -r pyflakes3
  fi
  if has_all micromamba; then
    [ -x target/actionlint/bin/actionlint ] ||
      micromamba create -y -q -p "$PWD/target/actionlint" --override-channels -c conda-forge actionlint
    target/actionlint/bin/actionlint .github/workflows/*.yml
  else
    say "skipping actionlint: it is installed with micromamba, which is missing"
  fi
}

# Runs the tests in goto-app/src/readers, which the other stages' build leaves out.
reader_tests() {
  ./mvnw -B -ntp test -Preaders,slow "-Doutput.directory=$PWD/target/readers" ${SEED:+"-Dgotourl.seed=$SEED"} \
    -Dtests.forks=1 -Dtests.included=readers -Dtests.excluded=none
}

install_npm_packages() {
  cd dashboard || exit
  npm ci --loglevel=error
}

lint_dashboard() {
  cd dashboard || exit
  npm run --silent check
}

# Builds the jar and the tests. Running one test also downloads the test runner, which a stage without a network needs.
build() {
  ./mvnw -B -ntp verify "${test_options[@]}" '-Dtests.classes=**/BuildVersionTest.java'
}

# Usage: java_tests NAME OPTION...
# Runs tests on the existing build. NAME keeps their files apart. $launcher is a command that Maven runs under.
# A failed test must not hide the results of later modules, so failures are read from the reports.
java_tests() {
  "${launcher[@]}" ./mvnw -B -ntp -Dprebuilt "${test_options[@]}" "-Dsurefire.reportNameSuffix=$1" "-DtempDir=surefire-$1" \
    "${@:2}" -Dmaven.test.failure.ignore test failsafe:integration-test failsafe:verify
  local failed
  grep -rqs '<testcase' --include="TEST-*-$1.xml" target/*-reports || fail "no test has run"
  failed=$(grep -rlE '<(failure|error)' --include="TEST-*-$1.xml" target/*-reports) || return 0
  fail "tests have failed: $failed"
}
launcher=()

# Usage: tagged_tests NAME TAG_EXPRESSION [OPTION...]
tagged_tests() {
  java_tests "$1" -Pslow "-Dtests.included=$2" "-Dtests.excluded=$excluded" "${@:3}"
}

# Runs the slow tests that a change to any part of the code can break.
main_slow_tests() {
  tagged_tests main 'main & !long' -Dtests.forks=2 -Dtests.jit=-XX:TieredStopAtLevel=1
}

# Usage: long_tests NAME REGEX
# Runs the long tests of the packages below gotourl whose path starts with a match. replica_restores runs those
# that need an S3 server.
long_tests() {
  tagged_tests "$1" 'long & !package & !debian & !s3' "-Dtests.classes=%regex[gotourl/$2.*Test.class]"
}

# Usage: cluster_tests NAME NODES TAG_EXPRESSION
cluster_tests() {
  NODES=$2 tagged_tests "$1" "cluster & $3" -Pcluster -Dtests.jit=-XX:TieredStopAtLevel=1
}

# Repeats the quick tests that have random rounds, with four times as many.
more_rounds() {
  local classes
  classes=$(git grep -l 'Seed\.rounds' -- '*Test.java' | sed 's|.*/|**/|' | paste -sd ,)
  java_tests rounds -Dtests.factor=4 '-Dtests.included=!process' "-Dtests.classes=$classes"
}

# Repeats the random operations on the embedded store with five times as many seeds.
more_sequences() {
  tagged_tests sequences slow '-Dtests.classes=**/RandomSequenceTest.java' -Dtests.factor=5
}

# Runs the long tests on an S3 server. ReplicaKillTest gets 100 rounds instead of three.
replica_restores() {
  tagged_tests replica 's3 & long' -Dtests.options=-Dgotourl.rounds=100
}

minio_tests() {
  GOTO_TEST_S3=minio tagged_tests minio s3
}

# Repeats the quick tests of the HTTP server, with Netty tracking every buffer.
find_leaks() {
  java_tests leaks -Dtests.leaks=paranoid '-Dtests.included=!process' '-Dtests.classes=gotourl/http/**/*Test.java'
  if grep -A 40 'LEAK:' target/surefire-reports/*-leaks-output.txt; then
    fail "a buffer was not released"
  fi
}

# Repeats the quick tests with the properties of a Mac: only 127.0.0.1 can be bound, Netty has no native libraries,
# there is no setsid, and the temporary directory is behind a symbolic link.
tests_as_on_macos() {
  local work
  work=$(mktemp -d)
  # shellcheck disable=SC2064 # The variable is gone when the stage's shell exits.
  trap "rm -rf -- '$work'" EXIT
  mkdir -- "$work/real"
  ln -s real "$work/link"
  launcher=(unshare --net --mount sh -ec '
    ip link set lo up
    ip address replace 127.0.0.1/32 dev lo
    ip address delete 127.0.0.1/8 dev lo
    mount --bind /dev/null "$(command -v setsid)"
    exec "$@"' sh)
  TMPDIR=$work/link java_tests macos --offline \
    "-Dtests.options=-Djava.io.tmpdir=$work/link -Dio.netty.handler.ssl.noOpenSsl=true -Dio.netty.transport.noNative=true"
}

# Usage: browser_tests SCRIPT
# Runs a script of dashboard/package.json. Screenshots of failed tests are saved in target/browser.
browser_tests() {
  local report=$PWD/target/browser-reports/TEST-${1#test:}.xml
  mkdir -p -- "${report%/*}"
  cd dashboard || exit
  REPORTERS="--test-reporter=spec --test-reporter-destination=stdout --test-reporter=junit --test-reporter-destination=$report" \
    npm run --silent "$1"
}

report_coverage() {
  ./mvnw -B -ntp -q -Pcoverage jacoco:report
  say "$(awk -F , 'FNR > 1 { missed += $8; covered += $9 }
    END { printf "line coverage %.2f %% (%d of %d)", 100 * covered / (missed + covered), covered, missed + covered }' \
    target/modules/*/site/jacoco/jacoco.csv)"
}
