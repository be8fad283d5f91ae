#!/bin/bash
# sql.sh BOOTSTRAP [ROUNDS=3]: five queries in the style of Nexmark, in one SQL engine, on this broker and on Apache Kafka, and look-ups by key.
#
# Needs a running Milena broker at BOOTSTRAP on this machine and a built engine (mvn -pl ecosystem/sql-engine -am -DskipTests package), and starts and
# stops a Kafka broker. The first round is not counted. The targets: each query has at least its rate on Kafka, and a look-up in KEYS keys costs at
# most twice one in 1,000. Exits with 1 if one is missed.
#
# BIDS (3000000), KEYS (1000000), TOLERANCE (1.0), ENGINE_OPTS (-Xmx1g), KAFKA_PORT (19292), KAFKA_DATA (a directory on the disk of Milena's data).
# Set PEER_JAVA and PEER_HEAP to the JDK and heap of the Milena broker.
set -eu
BENCHMARKS=$(cd "$(dirname "$0")" && pwd)
[ $# -ge 1 ] || { sed -n '2,9p' "$0" >&2; exit 2; }
BOOTSTRAP=$1 ROUNDS=${2:-3} PORT=${KAFKA_PORT:-19292} TOLERANCE=${TOLERANCE:-1.0} KEYS=${KEYS:-1000000}
. "$BENCHMARKS/judge.sh"
. "$BENCHMARKS/peer/env.sh"

TARGET=$BENCHMARKS/../../ecosystem/sql-engine/target
ENGINE=$(ls "$TARGET"/milena-sql-engine-*.jar 2>/dev/null | head -1)
[ -n "$ENGINE" ] || { echo "The engine is not built" >&2; exit 1; }
[ -d "$PEER_OUT/broker-lib" ] || "$PEER_DIR/setup" >&2
RESULTS=$PEER_OUT/sql.jsonl
WORK=$(mktemp -d)
DATA=${KAFKA_DATA:-$WORK}/kafka
trap '"$PEER_DIR/kafka-down" "$DATA"; rm -rf "$DATA" "$WORK"' EXIT
"$PEER_DIR/kafka-up" "$PORT" "$DATA" > /dev/null

set -o pipefail
printf '%s\n' '.level=SEVERE' 'handlers=java.util.logging.ConsoleHandler' > "$WORK/logging.properties"
"$PEER_CLIENT_JAVA/bin/java" $PEER_CLIENT_OPTS -Djava.util.logging.config.file="$WORK/logging.properties" -cp "$TARGET/lib/*" \
  "$BENCHMARKS/SqlQueries.java" "$ROUNDS" "${BIDS:-3000000}" "$KEYS" "$WORK" "$BOOTSTRAP" "127.0.0.1:$PORT" \
  "$PEER_CLIENT_JAVA/bin/java" ${ENGINE_OPTS:--Xmx1g} -cp "$ENGINE:$TARGET/lib/*" org.milena.sql.engine.EngineMain | tee "$RESULTS"

echo
FAILED=0
for W in convert filter join window top; do
  judge "$W" rate "$(value ours "$W" rate)" "$(value kafka "$W" rate)" '' || FAILED=1
done
awk -v small="$(value ours lookup-small micros)" -v large="$(value ours lookup-large micros)" -v keys="$KEYS" 'BEGIN {
  printf "  look-up: %d µs in 1000 keys, %d µs in %d keys, %.2f times  %s\n", small, large, keys, large / small, large <= 2 * small ? "ok" : "WORSE"
  exit large > 2 * small }' || FAILED=1
exit $FAILED
