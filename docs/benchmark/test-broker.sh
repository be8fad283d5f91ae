#!/bin/bash
# test-broker.sh [ROUNDS=5]: the time from the launch of a JVM to the first consumed record, with milena-test and with Spring's embedded Kafka.
#
# Each run is a new JVM that starts a broker, creates a topic, produces a record and consumes it in a group. Both sides have the same JDK, client
# code and kafka-clients, no logging, and the JVM options in JVM_OPTIONS (none). After one warm-up, the sides take turns to go first.
# The target: Milena's median is at most a third of Spring's. BUILT=1 uses the milena-test.jar of the last build.
set -euo pipefail
ROUNDS=${1:-5}
[[ $ROUNDS =~ ^[1-9][0-9]*$ ]] || { sed -n '2,6p' "$0" >&2; exit 2; }
cd "$(dirname "$0")/../.."
. docs/benchmark/judge.sh
sources=docs/benchmark/test-broker
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
read -ra options <<< "${JVM_OPTIONS:-}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
RESULTS=$work/results

[ -n "${BUILT:-}" ] || mvn -B -q -Dmaven.test.skip -pl jca-connector/test -am package
mvn -B -q -f $sources/pom.xml org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath -Dmdep.outputFile="$work/libraries"
clients=$(tr : '\n' < "$work/libraries" | grep -E '/(kafka-clients-[0-9.]+|(slf4j-(api|nop)|lz4-java|snappy-java|zstd-jni)-[^/]+)\.jar$' | paste -sd:)
declare -A class_path=(
  [Milena]=$work/classes:$clients:jca-connector/test/target/milena-test.jar:jca-connector/cdi/target/classes:jca-connector/spi/target/classes
  [Spring]=$work/classes:$(cat "$work/libraries")
)
"${bin}javac" -proc:none -d "$work/classes" -cp "${class_path[Milena]}:${class_path[Spring]}" $sources/*.java
echo "$("${bin}java" -version 2>&1 | head -1), $(grep -o 'kafka-clients-[0-9.]*[0-9]' <<< "$clients"), $(nproc) cores"

# run SIDE: prints one result
run() {
  timeout 300 "${bin}java" "${options[@]}" -Djava.io.tmpdir="$work" -cp "${class_path[$1]}" "On$1" "$(date +%s%3N)" > "$work/output" 2>&1 ||
    { cat "$work/output" >&2; exit 1; }
  awk -v side="$1" '$1 == "result" { printf "{\"label\":\"%s\",\"w\":\"first\",\"started\":%d,\"consumed\":%d}\n", side, $2, $3 }' "$work/output"
}

run Milena > /dev/null
run Spring > /dev/null
for round in $(seq "$ROUNDS"); do
  for side in $([ $((round % 2)) = 1 ] && echo Milena Spring || echo Spring Milena); do
    run "$side" | tee -a "$RESULTS"
  done
done

printf '\nMedians in ms, until the broker ran with its topic: Milena %s, Spring %s\n' "$(value Milena first started)" "$(value Spring first started)"
FAILED=0
target "Until the first consumed record (Milena / Spring)" "$(value Milena first consumed)" "$(value Spring first consumed)" at-most 0.3333
exit $FAILED
