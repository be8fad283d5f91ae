# Sourced by the scripts that measure a cluster of this build. Gives them servers, a warm client and the REST API, and ends all that at the exit.
# If with_kafka is set, Apache Kafka's three nodes start at the same time, on ports 23092 to 23113. Both get the same JDK, collector and HEAP (1g).
# SERVER is the home of a stock WildFly (default: the provisioned one). Needs a PostgreSQL's programs, curl, ports 19091 to 19095 and 20990.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
password=${PASSWORD:-benchmark-$RANDOM$RANDOM}
servers=${SERVERS:-3}
export PEER_RF=$servers HEAP=${HEAP:-1g} NODE_OPTS="-Dmilena.admin.password=$password -Dmilena.group.initial.rebalance.delay.ms=0 ${NODE_OPTS:-}"
export PEER_HEAP="-Xms${MIN_HEAP:-$HEAP} -Xmx$HEAP"
. "$here/peer/lib.sh"
ensure_client
dir=$(mktemp -d)
chmod 755 "$dir" # PostgreSQL does not run as root
nodes() { milena_nodes "$1" "$dir" "${@:2}"; }
pids() { paste -d, "$dir"/node-*/pid; }
kafka_bootstrap=127.0.0.1:23092,127.0.0.1:23102,127.0.0.1:23112
kafka_up() { "$here/peer/kafka-cluster-up" 23092 "$dir/kafka" > /dev/null; }
kafka_pids() { paste -d, "$dir"/kafka/node-*/pid; }
# The data are of no further use, so the brokers get no time for a controlled shutdown.
milena_down() { kill -KILL $(cat "$dir"/node-*/pid 2> /dev/null) 2> /dev/null; nodes down 2> /dev/null; }
trap 'clients_stop; "$here/peer/kafka-down" "$dir/kafka" KILL; milena_down; [ -n "${KEEP:-}" ] || rm -rf "$dir"' EXIT
# failover BOOTSTRAP PIDS KILL|STOP leader|controller: prints the broker that got the signal, and the ms until the next record was acknowledged
failover() {
  timeout 180 "$PEER_CLIENT_JAVA/bin/java" -Dlog4j2.configurationFile="$PEER_DIR/log4j2-quiet.properties" -cp "$(cp_of tools-lib)" \
    "$here/Failover.java" "$@" | tail -1
}
# rest METHOD PATH [JSON]
rest() { curl -sS --fail-with-body -u "admin:$password" -X "$1" ${3:+-H 'Content-Type: application/json' -d "$3"} "http://127.0.0.1:18180/milena/api/v1$2"; }
set_for_all() { rest PATCH /brokers/settings "{\"settings\":{\"$1\":\"$2\"}}"; }
# until_true WHAT COMMAND...: for five minutes at most
until_true() {
  local end=$((SECONDS + 300))
  until "${@:2}" > /dev/null 2>&1; do [ $SECONDS -lt $end ] || { echo "Not within five minutes: $1" >&2; exit 1; }; sleep 0.5; done
}
if [ -n "${with_kafka:-}" ]; then
  nodes up "$servers" &
  kafka_up || { wait; exit 1; }
  wait $! || exit 1
else
  nodes up "$servers" || exit 1
fi
until_true "the REST API answers" rest GET /members
bootstrap=$(seq -s, -f 127.0.0.1:1909%g "$servers")
