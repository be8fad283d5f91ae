#!/bin/bash
# cache.sh [ROUNDS=3]: what the segment cache costs three servers under load. The same JVMs take records of 1 KB for 12 partitions, with acks=all, with
# the cache on and off in turn. What follows each switch is not measured: Infinispan starts, code is compiled anew, and the cache fills.
# With PROFILER=/path/to/libasyncProfiler.so it also tells which share of one server's CPU samples is the cache's; noise disturbs that less.
# With SERVERS=1 there is one server.
NODE_OPTS="-Dmilena.segment.cache.always=true ${NODE_OPTS:-}"
. "$(dirname "$0")/cluster-lib.sh"
client_start on $bootstrap "$(pids)"
for field in CL_IN CL_OUT CL_PID BPIDS; do eval "$field[off]=\${$field[on]}"; done
ask on create orders 12 "$servers"
produce() { measured "$1" p12-1k-all-l5-b16 produce orders "$2" 1 "$K1" acks=all linger.ms=5 batch.size=16384; }
for _ in 1 2 3 4; do produce on 600000; done > /dev/null # three JVMs on a few cores take long to compile
if [ -n "${PROFILER:-}" ]; then
  jcmd "$(cat "$dir/node-$servers/pid")" JVMTI.agent_load "$PROFILER" '"start,event=itimer,interval=1ms"' > /dev/null
  produce on 1500000 > /dev/null
  jcmd "$(cat "$dir/node-$servers/pid")" JVMTI.agent_load "$PROFILER" "\"stop,collapsed,file=$dir/samples\"" > /dev/null
  awk '/CompileBroker/ { next } { all += $NF } /milena\/broker\/cache|infinispan|jgroups/ { cache += $NF; next } /WorkerThread|GangWorker|VMThread|G1/ { gc += $NF }
       END { printf "of %d samples outside the compiler: the cache %.2f %%, all garbage collection %.1f %%\n", all, 100 * cache / all, 100 * gc / all }' "$dir/samples"
fi
results=$PEER_OUT/cache.jsonl
: > "$results"
for round in $(seq "${1:-3}"); do
  for state in $([ $((round % 2)) = 1 ] && echo on off || echo off on); do
    set_for_all milena.segment.cache.bytes "$([ $state = on ] && echo -1 || echo 0)"
    ask on delete orders # for the disk's sake
    ask on create orders 12 "$servers"
    produce $state 900000 > /dev/null
    for _ in 1 2; do produce $state 400000; done >> "$results"
  done
done
[ ! -s "$results" ] || "$PEER_DIR/table" "$results"
