#!/bin/bash
# cluster.sh [WORKLOADS] [ROUNDS=3]: three servers with this build's EAR that are one cluster, against Apache Kafka's three nodes, in one run: replication
# factor 3, acks=all. SERVER is the home of a stock WildFly (default: the provisioned one). Needs a PostgreSQL's programs (Debian: postgresql), 8 GB of
# memory, and ports 19091 to 19093, 20990 and 23092 to 23113. Then a leader is killed, one that is the controller too, and one hangs.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
workloads=${1:-'^(p12-1k-all-l5-b16|c12-1k-all-l5-b16|p500-1k-all-l5-b16|sync-all|txn10)$'} rounds=${2:-3}
export PEER_RF=3 HEAP=${HEAP:-1g} NODE_OPTS="-Dmilena.group.initial.rebalance.delay.ms=0 ${NODE_OPTS:-}" # as Apache Kafka's
. "$here/peer/env.sh"
[ -d "$PEER_OUT/classes" ] || "$here/peer/setup" >&2
dir=$(mktemp -d)
chmod 755 "$dir" # PostgreSQL does not run as root
nodes=$here/../../arquillian-tests/cluster/nodes
stop() { "$here/peer/kafka-down" "$dir/kafka" || true; "$nodes" down "$dir/milena" || true; rm -rf "$dir"; }
trap stop EXIT
"$nodes" up "$dir/milena" 3 >&2
pids() { paste -d, "$dir/$1"/node-[123]/pid; }
milena=127.0.0.1:19091,127.0.0.1:19092,127.0.0.1:19093
read -r kafka kafka_pids <<< "$("$here/peer/kafka-cluster-up" 23092 "$dir/kafka")"
"$here/peer/compare" $milena ours3 "$(pids milena)" "$kafka" kafka3 "$kafka_pids" "$workloads" "$rounds"

for fault in "KILL leader" "KILL controller" "STOP leader"; do
  for cluster in milena kafka; do
    result=$(timeout 180 "$PEER_CLIENT_JAVA/bin/java" -Dlog4j2.configurationFile="$PEER_DIR/log4j2-quiet.properties" -cp "$(cp_of tools-lib)" \
      "$here/Failover.java" "${!cluster}" "$(pids $cluster)" $fault)
    read -r node ms <<< "$(tail -1 <<< "$result")"
    echo "$fault, $cluster: the next record is acknowledged after $ms ms"
    case "$fault $cluster" in
    STOP*) kill -CONT "$(cat "$dir/$cluster/node-$node/pid")" ;;
    *milena) "$nodes" start "$dir/milena" "$node" ;;
    *kafka) "$here/peer/kafka-cluster-up" 23092 "$dir/kafka" > /dev/null ;;
    esac
  done
done
