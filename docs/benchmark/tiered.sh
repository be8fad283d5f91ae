#!/bin/bash
# tiered.sh [history] [latency] [upload] [replace]: tiered storage; all four parts by default. Each starts its own servers.
# docs/reference/performance.md has the method. Exits with 1 if a target is missed, or if a round did not measure what it should.
#
# ROUNDS (5), WARM_SECONDS (25, for each side of a comparison), SEGMENT_MB (32), HISTORY_SEGMENTS (36, a multiple of 6), DELAY_MS (50),
# RATE (20000 records/s), ROUND_SECONDS (8), PRODUCER_CONFIG (such as linger.ms=0), REPLACE_SEGMENTS (2, in each partition of the short history),
# S3PROXY (its jar; default: the build's). cluster-lib.sh lists the others. Needs 9 GB of disk, as much free memory, and ports 19292 to 19294.
here=$(cd "$(dirname "$0")" && pwd)
parts=("$@")
[ $# -gt 0 ] || parts=(history latency upload replace)
for part in "${parts[@]}"; do [[ $part =~ ^(history|latency|upload|replace)$ ]] || { sed -n '2,7p' "$0" >&2; exit 2; }; done
rounds=${ROUNDS:-5} warm_seconds=${WARM_SECONDS:-25} segment_bytes=$((${SEGMENT_MB:-32} << 20)) history_segments=${HISTORY_SEGMENTS:-36}
s3proxy=${S3PROXY:-${BUILD:-$here/../..}/arquillian-tests/support/target/s3proxy.jar}
. "$here/peer/env.sh"
. "$here/judge.sh"
fail() { echo "$1" >&2; exit 1; }
[[ ${parts[*]} != *latency* || -f $s3proxy ]] || fail "$s3proxy is missing. Build the module arquillian-tests/support."
[ -z "$(listener :19091)" ] || fail "Another process listens on port 19091. Stop it first."
compgen -G "$PEER_OUT/broker-lib/kafka-storage-*-test-fixtures.jar" > /dev/null || "$here/peer/setup" >&2 || exit 1

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
CLIENT_CLASSES=$work/classes CLIENT_MAIN=TieredClient PEER_TIMEOUT=600 RESULTS=$PEER_OUT/tiered.jsonl bucket=$work/store/bucket
"$PEER_CLIENT_JAVA/bin/javac" -nowarn -proc:none -cp "$(cp_of tools-lib)" -d "$CLIENT_CLASSES" "$here"/{peer/PeerClient,TieredClient}.java || exit 1
: > "$RESULTS"

# For both brokers. With the default intervals, a round would end before its segments are uploaded or deleted.
broker_configs=(remote.log.manager.task.interval.ms=500 log.retention.check.interval.ms=500 log.segment.delete.delay.ms=1000)
tiered_topic=(segment.bytes=$segment_bytes remote.storage.enable=true retention.ms=-1)

# milena_up SERVERS CONFIG...: one server is standalone. Everything ends with the calling subshell.
milena_up() {
  local config
  SERVERS=$1
  [ "$SERVERS" != 1 ] || export H2=1
  for config in remote.log.storage.system.enable=true "${broker_configs[@]}" "${@:2}"; do NODE_OPTS="-Dmilena.$config ${NODE_OPTS:-}"; done
  . "$here/cluster-lib.sh"
  client_start ours 127.0.0.1:19091 "$(cat "$dir/node-1/pid")"
}
# must CLIENT COMMAND...
must() { ask "$@"; [[ $REPLY != err=* ]] || fail "$*: $REPLY"; }
# counter NODE METRIC: the broker's total, in MiB
counter() {
  curl -fsS -u "admin:$password" "http://127.0.0.1:$((18080 + 100 * $1))/milena/metrics" |
    awk -v name="$2" '$1 == name { printf "%.1f", $2 / 1048576; found = 1 } END { exit !found }'
}
downloaded() { counter 1 'milena_segment_cache_remote_loaded_bytes_total{source="bucket"}'; }
# record LABEL LINE [FIELD VALUE]: adds a line of the function measured to the results
record() {
  [[ $2 != *'"err"'* ]] || fail "$2"
  sed "s/\"label\":\"[^\"]*\"/\"label\":\"$1\"/; s/}\$/${3:+,\"$3\":$4}}/" <<< "$2" >> "$RESULTS"
}
# sample CLIENT WORKLOAD COMMAND...: sets line. It uses no subshell, which would lose the client's sequence number.
sample() { measured "$@" > "$dir/line"; line=$(< "$dir/line"); }
# alternate FUNCTION A B [ARGUMENT...]: calls FUNCTION with A and with B in each round
alternate() {
  local round side
  for round in $(seq "$rounds"); do
    for side in $([ $((round % 2)) = 1 ] && echo "$2 $3" || echo "$3 $2"); do "$1" "$side" "${@:4}"; done
  done
}
# warm FUNCTION ARGUMENT...: repeats it for WARM_SECONDS, and discards the results
warm() {
  local end=$((SECONDS + warm_seconds)) RESULTS=/dev/null
  while [ $SECONDS -lt $end ]; do "$@"; done
}
# show WORKLOAD FIELD WHAT LABEL...
show() { for l in "${@:4}"; do printf '  %-44s %-8s %s\n' "$3" "$l" "$(spread "$l" "$1" "$2" 2> /dev/null)"; done; }

# fill_history PARTITIONS CLIENT...: creates the topic history-PARTITIONS, and sets how many records are remote in each partition on all brokers
declare -A remote_records
fill_history() {
  local topic=history-$1 client
  for client in "${@:2}"; do
    must "$client" topic "$topic" "$1" "${tiered_topic[@]}" local.retention.bytes=1
    must "$client" fill "$topic" $((history_segments / $1))
    [ "${remote_records[$topic]:-${REPLY#remote=}}" -lt "${REPLY#remote=}" ] || remote_records[$topic]=${REPLY#remote=}
  done
  sync
}
# read_history CLIENT TOPIC [LABEL]
read_history() {
  local before after mb
  [ "$1" = kafka ] || before=$(downloaded) || fail "The broker has no metric of its downloads."
  sample "$1" "$2" read "$2" "${remote_records[$2]}"
  [ "$1" = kafka ] && { record kafka "$line"; return; }
  after=$(downloaded) mb=$(sed -n 's/.*"mb":\([0-9.]*\).*/\1/p' <<< "$line")
  record "${3:-ours}" "$line" downloaded "$(awk "BEGIN { printf \"%.3f\", ($after - $before) / ${mb:-1} }")"
}
# require_lowest LABEL WORKLOAD FIELD LIMIT PROBLEM: fails the part if any round is below the limit
require_lowest() { values "$1" "$2" "$3" | awk -v limit="$4" 'NR == 1 { exit $1 < limit }' || { echo "  INVALID: $5"; FAILED=1; }; }
require_downloads() { require_lowest "$1" "$2" downloaded 1 "the segment cache has served a part of a round. Raise HISTORY_SEGMENTS."; }

part_history() {
  local kafka topic
  milena_up 1 "remote.url=file:$bucket"
  kafka=$(TIERED_DIR=$work/store/kafka KAFKA_EXTRA=$(printf '%s\n' "${broker_configs[@]}" log.initial.task.delay.ms=0) \
    "$PEER_DIR/kafka-up" 19292 "$dir/kafka") || exit 1
  client_start kafka 127.0.0.1:19292 "$kafka"
  describe_jvms
  fill_history 1 ours kafka
  fill_history 6 ours kafka
  read_both() { read_history "$1" history-6; read_history "$1" history-1; }
  warm read_both ours
  warm read_both kafka
  for topic in history-1 history-6; do
    alternate read_history ours kafka $topic
    show $topic rate "$topic, MiB/s" ours kafka
    show $topic bus "$topic, broker CPU per record, us" ours kafka
    show $topic ccpu "$topic, client CPU, s" ours kafka
    show $topic downloaded "$topic, downloaded / read" ours
    require_downloads ours $topic
  done
  echo "  six partitions, Milena / Kafka: $(ratio ours kafka history-6 rate)"
  target "one partition, MiB/s, Milena / Kafka" "$(value ours history-1 rate)" "$(value kafka history-1 rate)" at-least 1.5
}

part_latency() {
  local endpoint=http://127.0.0.1:19294 secret=secret-$RANDOM$RANDOM delay=${DELAY_MS:-50}
  coproc S3 { LOG_LEVEL=warn JETTY_LOG_LEVEL=warn exec setsid "$PEER_JAVA/bin/java" -Xmx512m -XX:+UseParallelGC -cp "$s3proxy" \
    "$here/DelayedS3.java" $endpoint "$work/store" benchmark $secret 2> "$PEER_OUT/s3proxy.err"; }
  set_delay() { echo "$1" >&"${S3[1]}" && read -r -t 120 <&"${S3[0]}" || fail "S3Proxy has failed: see $PEER_OUT/s3proxy.err"; }
  set_delay 0
  milena_up 1 remote.url=s3://bucket remote.s3.{endpoint=$endpoint,region=us-east-1,access.key.id=benchmark,secret.access.key=$secret}
  fill_history 1 ours
  read_delayed() { set_delay "${1%ms}"; read_history ours history-1 "$1"; }
  warm read_delayed 0ms
  warm read_delayed "${delay}ms"
  alternate read_delayed 0ms "${delay}ms"
  show history-1 rate "MiB/s" 0ms "${delay}ms"
  show history-1 other "cores of S3Proxy and other processes" 0ms "${delay}ms"
  show history-1 downloaded "downloaded / read" 0ms "${delay}ms"
  require_downloads 0ms history-1
  require_downloads "${delay}ms" history-1
  target "MiB/s, with / without $delay ms" "$(value "${delay}ms" history-1 rate)" "$(value 0ms history-1 rate)" at-least 0.5
}

part_upload() {
  local kept=$((4 * segment_bytes)) field
  milena_up 1 "remote.url=file:$bucket"
  must ours topic tiered 1 "${tiered_topic[@]}" local.retention.bytes=$kept
  must ours topic plain 1 segment.bytes=$segment_bytes retention.bytes=$kept
  produce() {
    sample ours upload steady "$1" "${RATE:-20000}" "${ROUND_SECONDS:-8}" ${PRODUCER_CONFIG:-}
    record "$1" "$line"
    must ours uploaded tiered
    sync
  }
  warm produce tiered
  warm produce plain
  alternate produce tiered plain
  for field in p50 p99 p999; do show upload $field "$field, ms" tiered plain; done
  show upload bus "broker CPU per record, us" tiered plain
  show upload uploads "uploads in a round" tiered
  require_lowest tiered upload uploads 3 "a round had fewer than three uploads."
  target "p99 in ms, tiered / plain" "$(value tiered upload p99)" "$(value plain upload p99)" at-most 1.3
}

part_replace() {
  local segments=${REPLACE_SEGMENTS:-2} topic
  milena_up 2 "remote.url=file:$bucket"
  for topic in short long; do must ours topic $topic 6 "${tiered_topic[@]}" local.retention.bytes=1; done
  must ours fill short "$segments"
  must ours fill long $((10 * segments))
  replace() {
    must ours replicas "$([ "$1" = short ] && echo long || echo short)" 1
    must ours replicas "$1" 1,2
    nodes stop 2
    must ours isr "$1" 1
    rm -rf "$dir/node-2"
    sync
    nodes start 2 &
    sample ours replace rejoin "$1" 1,2 "$dir/node-2/data/milena/logs"
    wait $! || exit 1
    until_true "broker 2 has metrics" counter 2 kafka_server_brokertopicmetrics_replicationbytesin_total
    record "$1" "$line" copied "$(counter 2 kafka_server_brokertopicmetrics_replicationbytesin_total)"
  }
  alternate replace short long
  show replace copy_ms "ms from the first replica to the full ISR" short long
  show replace total_ms "ms from the start of the server" short long
  show replace copied "MiB copied" short long
  target "ms from the first replica, long / short history" "$(value long replace copy_ms)" "$(value short replace copy_ms)" at-most 1.3
}

status=0
for part in "${parts[@]}"; do
  echo "== $part: the median (and range) of $rounds rounds"
  mkdir -p "$bucket"
  (FAILED=0; "part_$part"; exit $FAILED) || status=1
  rm -rf "$work/store"
  echo "$part done after $SECONDS s" >&2
done
exit $status
