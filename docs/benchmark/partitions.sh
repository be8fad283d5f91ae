#!/bin/bash
# partitions.sh [COUNT...=0 3000 9000]: what so many idle partitions with three replicas cost three servers: heap, CPU while nobody writes, and the
# latency of one producer that writes to another partition. Then a server is killed.
. "$(dirname "$0")/cluster-lib.sh"
client_start ours $bootstrap "$(pids)"
ask ours create busy 1 3
ask ours sync busy 8000 100 all
heap() { jcmd "$1" GC.run > /dev/null; jcmd "$1" GC.heap_info | sed -n 's/.*heap.* used \([0-9]*\)K.*/\1/p'; }
made=0
for count in ${@:-0 3000 9000}; do
  since=$SECONDS
  for ((; made < count; made += 1000)); do rest POST /topics "{\"name\":\"idle-$made\",\"partitions\":1000,\"replicationFactor\":3}" > /dev/null; done
  took=$((SECONDS - since))
  ask ours sync busy 500 100 all
  sleep 5
  before=$(cpu ${BPIDS[ours]}); sleep 10; idle=$(($(cpu ${BPIDS[ours]}) - before))
  echo "$made partitions: made in $took s; a server has $(($(heap "${BPIDS[ours]%% *}") / 1024)) MB of heap, and uses $((idle * 1000 / HZ / 30)) ms of CPU a second"
  measured ours "sync-beside-$made" sync busy 1500 100 all
done
"$PEER_CLIENT_JAVA/bin/java" -Dlog4j2.configurationFile="$PEER_DIR/log4j2-quiet.properties" -cp "$(cp_of tools-lib)" "$here/Failover.java" $bootstrap "$(pids)" \
  KILL controller | tail -1 | { read -r _ ms; echo "kill -9 of the controller: the next record is acknowledged after $ms ms"; }
