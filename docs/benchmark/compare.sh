#!/bin/bash
# compare.sh BOOTSTRAP [WORKLOADS=bars] [ROUNDS=3]: this broker against Apache Kafka, on one machine, in one run.
#
# Needs a running broker of ours at BOOTSTRAP on this machine, with group.initial.rebalance.delay.ms=0 as Kafka gets it here: with the
# default, each of our consumers waits three seconds, which counts against its rate. README.md explains the columns.
# Starts a fresh Kafka beside it, runs each workload on both, interleaved, and stops Kafka again. Afterwards
# every bar is judged: medians of rate and of broker CPU per record, ours by Kafka's.
#
# WORKLOADS: bars | all | quick | a regular expression over the harness' names
# KAFKA_PORT (19292), TOLERANCE (1.10: what the noise of a quiet machine explains), OUR_PID (else: who listens on BOOTSTRAP)
# Give both JVMs the same JDK and the same heap (PEER_JAVA, PEER_HEAP for Kafka; a server's own scripts for ours).
set -eu
PEER_DIR=${PEER_DIR:-$(cd "$(dirname "$0")/peer" && pwd)}
[ $# -ge 1 ] || { sed -n '2,11p' "$0" >&2; exit 2; }
BOOTSTRAP=$1 WHAT=${2:-bars} ROUNDS=${3:-3} PORT=${KAFKA_PORT:-19292} TOLERANCE=${TOLERANCE:-1.10} KAFKA=kafka${KAFKA_PORT:-19292}
BARS='p12-100b-all-nobatch p500-1k-all-l5-b16 p12-1k-all-l5-b128-lz4 p12-100b-all-l5-b16 p12x3-1k-all-l5-b16 sync-all'
[ "$WHAT" = bars ] && WHAT="^(${BARS// /|})\$"

. "$(dirname "$0")/judge.sh"
OUR_PID=${OUR_PID:-$(listener "$BOOTSTRAP")}
[ -n "$OUR_PID" ] || { echo "nobody listens on $BOOTSTRAP" >&2; exit 1; }

. "$PEER_DIR/env.sh"
[ -d "$PEER_OUT/classes" ] || "$PEER_DIR/setup" >&2   # others may be using what is there
RESULTS=$PEER_OUT/compare-ours-$KAFKA.jsonl

HERE=$(mktemp -d)
stop() { "$PEER_DIR/kafka-down" "$HERE/kafka" || true; rm -rf "$HERE"; }
trap stop EXIT
KAFKA_PID=$("$PEER_DIR/kafka-up" "$PORT" "$HERE/kafka")

"$PEER_DIR/compare" "$BOOTSTRAP" ours "$OUR_PID" "127.0.0.1:$PORT" "$KAFKA" "$KAFKA_PID" "$WHAT" "$ROUNDS"

echo
echo "Bars (at most $TOLERANCE times worse than Kafka):"
FAILED=0
for w in $BARS; do
  echo "$w" | grep -qE -- "$([ "$WHAT" = all ] || [ "$WHAT" = quick ] && echo . || echo "$WHAT")" || continue
  [ "$WHAT" != quick ] || [ -n "$(value ours "$w" rate)" ] || continue
  judge "$w" rate "$(value ours "$w" rate)" "$(value "$KAFKA" "$w" rate)" '' || FAILED=1
  judge "$w" bus "$(value ours "$w" bus)" "$(value "$KAFKA" "$w" bus)" 1 || FAILED=1
done
exit $FAILED
