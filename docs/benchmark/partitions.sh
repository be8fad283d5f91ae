#!/bin/bash
# partitions.sh [COUNT...=0 9000]: what so many idle partitions with three replicas and one record each cost three brokers: heap, CPU while no client
# writes, and the latency of one producer that writes to another partition. Then the controller is killed. Apache Kafka's three nodes follow when
# Milena's have ended; KAFKA=0 leaves them out. The targets compare the last COUNT with the first. Exits with 1 if one is missed.
#
# Milena's CPU includes its PostgreSQL, as Kafka's includes its controllers. Counts are rounded up to thousands. PEER_SECONDS (10) is the length of a
# latency measurement, and WARM_SECONDS (60) the longest wait for the JIT compilers (half of it after the first COUNT). The CPU is measured for
# IDLE_SECONDS (60, one checkpoint interval), at the earliest SETTLE_SECONDS (90) after the last topic was created, because the first checkpoint
# flushes a file for every new partition.
counts=(${@:-0 9000}) seconds=${PEER_SECONDS:-10} idle_seconds=${IDLE_SECONDS:-60} SERVERS=3
. "$(dirname "$0")/cluster-lib.sh"
. "$here/judge.sh"
RESULTS=$PEER_OUT/partitions.jsonl
: > "$RESULTS"
declare -A failover_ms

checked() { ask "$@"; case $REPLY in err*) echo "$*: $REPLY" >&2; exit 1 ;; esac; }
heap_mb() { "$PEER_JAVA/bin/jcmd" "$1" GC.class_histogram | awk '$1 == "Total" { print int($3 / 1048576) }'; } # live objects, after a full collection
# PostgreSQL's processes, and those that have ended
database_cpu() {
  local postmaster
  postmaster=$(head -1 "$dir/database/data/postmaster.pid" 2> /dev/null) || { echo 0; return; }
  echo $(($(cpu "$postmaster" $(pgrep -P "$postmaster")) + $(awk '{ print $16 + $17 }' "/proc/$postmaster/stat")))
}
# warm LABEL LIMIT: writes until the JIT compilers of the brokers and the client together use less than a twentieth of a core, or for LIMIT seconds
warm() {
  local start=$SECONDS before used
  while :; do
    before=$(compiler_cpu ${BPIDS[$1]} ${CL_PID[$1]})
    checked $1 sync busy 5s 100 all
    used=$((($(compiler_cpu ${BPIDS[$1]} ${CL_PID[$1]}) - before) * 100 / HZ / 5))
    [ $used -ge 5 ] && [ $((SECONDS - start)) -lt "$2" ] || break
  done
  echo "$1: warmed up for $((SECONDS - start)) s; the JIT compilers use $used % of a core"
}
# measure LABEL BOOTSTRAP PIDS
measure() {
  local l=$1 created=0 limit=${WARM_SECONDS:-60} count start settled brokers compilers database ms
  client_start "$@"
  checked $l create busy 1 3
  for count in "${counts[@]}"; do
    start=$SECONDS
    for ((; created < count; created += 1000)); do checked $l create "idle-$created" 1000 3; done
    [ "$count" = 0 ] || echo "$l: $created partitions after $((SECONDS - start)) s"
    settled=$((count == 0 ? 0 : SECONDS + ${SETTLE_SECONDS:-90}))
    warm $l $limit
    limit=$((${WARM_SECONDS:-60} / 2))
    measured $l "sync-beside-$count" sync busy "${seconds}s" 100 all >> "$RESULTS"
    sleep $((settled > SECONDS + 2 ? settled - SECONDS : 2))
    compilers=$(compiler_cpu ${BPIDS[$l]}) brokers=$(cpu ${BPIDS[$l]}) database=$(database_cpu)
    sleep "$idle_seconds"
    brokers=$((($(cpu ${BPIDS[$l]}) - brokers) * 1000 / HZ / idle_seconds)) database=$((($(database_cpu) - database) * 1000 / HZ / idle_seconds))
    compilers=$((($(compiler_cpu ${BPIDS[$l]}) - compilers) * 1000 / HZ / idle_seconds))
    echo "{\"label\":\"$l\",\"w\":\"idle-$count\",\"cpu\":$((brokers + database))}" >> "$RESULTS"
    echo "$l, $created idle partitions: p50 $(value $l "sync-beside-$count" p50) ms, p99 $(value $l "sync-beside-$count" p99) ms;" \
      "idle CPU $brokers ms/s in the three brokers, of which $compilers in their JIT compilers, and $database ms/s in a database;" \
      "$(heap_mb "${BPIDS[$l]%% *}") MB of heap in one broker"
  done
  read -r _ ms <<< "$(failover "$2" "$3" KILL controller)"
  failover_ms[$l]=$ms
  echo "$l, kill -9 of the controller: the next record is acknowledged after ${ms:-more than 180000} ms"
  kill "${CL_PID[$l]}"
  unset "CL_PID[$l]"
}

measure ours $bootstrap "$(pids)"
if [ "${KAFKA:-1}" != 0 ]; then
  milena_down
  kafka_up || exit 1
  measure kafka $kafka_bootstrap "$(kafka_pids)"
fi

few=${counts[0]} many=${counts[-1]} FAILED=0
p50() { value "$1" "sync-beside-$2" p50; }
idle() { value "$1" "idle-$2" cpu; }
echo
echo "Targets, with $many idle partitions:"
target "p50 in ms, relative to $few partitions" "$(p50 ours $many)" "$(p50 ours $few)" at-most 1.3
target "idle CPU in ms/s, relative to $few partitions" "$(idle ours $many)" "$(idle ours $few)" at-most 1.5
[ "${KAFKA:-1}" != 0 ] || exit $FAILED
target "p50 in ms, relative to Kafka" "$(p50 ours $many)" "$(p50 kafka $many)" below 1
target "idle CPU in ms/s, relative to Kafka" "$(idle ours $many)" "$(idle kafka $many)" below 1
target "controller failover in ms, relative to Kafka" "${failover_ms[ours]}" "${failover_ms[kafka]}" at-most 0.2
awk -v few=$few -v a="$(p50 kafka $many)" -v b="$(p50 kafka $few)" -v c="$(idle kafka $many)" -v d="$(idle kafka $few)" \
  'BEGIN { if (b > 0 && d > 0) printf "Kafka relative to itself with %d partitions: p50 %.2f, idle CPU %.2f\n", few, a / b, c / d }'
exit $FAILED
