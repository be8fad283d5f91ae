#!/bin/bash
# memory.sh [SECONDS=40]: checks the sizing rule for containers. Of three servers with a heap of 1 GiB and full segment caches, one restarts under a
# memory limit, receives the others' cached records, and then serves a producer and a consumer for SECONDS each. Prints what its memory consists of,
# and exits with 1 if it is killed or the workload fails.
#
# LIMIT_MB (2304: the heap, twice the cache and 768 MiB). CGROUP is a memory cgroup in which the script may create a child; the default is its own
# under cgroup v1, as root.
seconds=${1:-40} limit=${LIMIT_MB:-2304} HEAP=1g SERVERS=3
group=${CGROUP:-/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)}/milena-memory-$$
mkdir "$group" || exit 1
limit_file=$group/memory.limit_in_bytes
[ -e "$limit_file" ] || limit_file=$group/memory.max
echo $((limit << 20)) > "$limit_file" || { rmdir "$group"; exit 1; }
(
  NODE_OPTS="-Dmilena.segment.cache.always=true ${NODE_OPTS:-}"
  . "$(dirname "$0")/cluster-lib.sh"
  client_start ours $bootstrap ""
  check() { [[ $REPLY != err* ]] || { echo "$1: $REPLY" >&2; exit 1; }; }
  ask ours create filling 12 3
  PEER_TIMEOUT=600 ask ours produce filling 300000 1 "$K1" acks=all linger.ms=5 batch.size=131072
  check "Filling the caches"
  nodes stop 3
  (echo $BASHPID > "$group/cgroup.procs" && JDK_JAVA_OPTIONS=-XX:NativeMemoryTracking=summary nodes start 3) || exit 1
  pid=$(cat "$dir/node-3/pid")
  adopted() { curl -sS -u "admin:$password" http://127.0.0.1:18380/milena/metrics | grep -q '^milena_segment_cache_adopted_bytes_total [1-9]'; }
  until_true "the server has received cached records" adopted
  PEER_TIMEOUT=600 PEER_SECONDS=$seconds run_one ours p12-1k-all-l5-b16 | tee "$dir/results"
  kill -0 "$pid" 2> /dev/null || { echo "The server was killed at a limit of $limit MiB." >&2; exit 1; }
  echo "Peak resident memory: $(rss "$pid") MiB of $limit. Committed by the JVM, in MB:"
  jcmd "$pid" VM.native_memory scale=MB | sed -n 's/^- *\(.*\) (reserved.*committed=\([0-9]*\)MB)/  \1 \2/p'
  jcmd "$pid" GC.run > /dev/null
  jcmd "$pid" GC.heap_info | awk '/heap/ { printf "Live objects: %d MiB\n", $6 / 1024 }'
  ! grep -q '"err"' "$dir/results"
)
status=$?
rmdir "$group"
exit $status
