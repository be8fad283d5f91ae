#!/bin/bash
# connect.sh [ROUNDS=3]: the rate of PostgreSQL -> Debezium -> topic (Avro, exactly once) -> JDBC sink -> PostgreSQL.
#
# Compares milena-connect.war beside the broker in one WildFly with Apache Kafka's own Connect worker on Apache Kafka. Both run the same plugins,
# converter and connector configs, each with its own PostgreSQL. Apache Kafka has no registry, so its worker looks its schemas up in Milena's, once.
# A round inserts ROWS (200000) rows in transactions of 100, and ends when the last one is in the sink's table. WARM (2) rounds come first.
# The target: at least the stock worker's median rate. Exits with 1 otherwise.
#
# SERVER (the home of a stock WildFly; default: the provisioned one), EAR and WAR (the build's), HEAP (2g: Kafka's broker and worker get 1g each),
# PLUGINS (a directory with both Debezium plugins; default: downloaded), KEEP=1 keeps the logs.
# Needs Debian's PostgreSQL, curl, and the ports 18180 to 18183, 19091, 19291 and 19292.
set -u
here=$(cd "$(dirname "$0")" && pwd)
rounds=${1:-3} ROWS=${ROWS:-200000} password=benchmark-password
[[ $rounds =~ ^[1-9][0-9]*$ && $ROWS =~ ^[1-9][0-9]*00$ ]] || { sed -n '2,11p' "$0" >&2; exit 2; }
export HEAP=${HEAP:-2g} EAR=${EAR:-$here/../../ear/target/milena.ear}
export MIN_HEAP=$HEAP
WAR=${WAR:-$here/../../ecosystem/connect/target/milena-connect.war}
. "$here/judge.sh"
. "$here/peer/env.sh"
fail() { echo "$*" >&2; exit 1; }
for port in 18180 18181 18182 18183 19091; do [ -z "$(listener :$port)" ] || fail "Another process listens on port $port. Stop it first."; done
[ -f "$WAR" ] || fail "$WAR does not exist. Build it with: mvn -pl ear -am -Dmaven.test.skip -Dconnect package wildfly:provision"
[ -d "$PEER_OUT/tools-lib" ] || "$here/peer/setup" >&2 || exit 1

declare -A api=([ours]=http://127.0.0.1:18180/milena-connect [kafka]=http://127.0.0.1:18181) database=([ours]=18182 [kafka]=18183)
dir=$(mktemp -d) worker=''
chmod 755 "$dir"
plugins=${PLUGINS:-$dir/plugins}
nodes() {
  H2=1 NODE_OPTS="-Dmilena.admin.password=$password -Dmilena.connect.plugin.path=$plugins ${NODE_OPTS:-}" \
    "$here/../../arquillian-tests/cluster/nodes" "$1" "$dir" "${@:2}" >&2
}
pg() {
  local program
  program=$(printf '%s\n' /usr/lib/postgresql/*/bin/"$1" | sort -V | tail -1)
  if [ "$(id -u)" = 0 ]; then (cd / && runuser -u postgres -- "$program" "${@:2}"); else "$program" "${@:2}"; fi >/dev/null
}
stop() {
  [ -z "$worker" ] || { kill "$worker"; wait "$worker"; } 2>/dev/null
  [ ! -f "$dir/node-1/pid" ] || nodes stop 1
  "$here/peer/kafka-down" "$dir/kafka"
  for side in ours kafka; do [ ! -f "$dir/pg-$side/postmaster.pid" ] || pg pg_ctl -D "$dir/pg-$side" -m immediate stop; done
  if [ -n "${KEEP:-}" ]; then echo "The logs are in $dir" >&2; else rm -rf "$dir"; fi
}
trap stop EXIT
sql() { psql -qAtX -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "${database[$1]}" -U bench -d "$2" "${@:3}"; }
connect() { curl -fs -u admin:$password -H 'Content-Type: application/json' -X "$2" "${api[$1]}$3" "${@:4}"; }
await() { # WHAT COMMAND...
  local deadline=$((SECONDS + 600))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "Timed out waiting for $1. KEEP=1 keeps the logs."
    sleep 0.2
  done
}

if [ -z "${PLUGINS:-}" ]; then
  for plugin in postgres:3.7.1.Final jdbc:3.5.0.Final; do
    "$here/../../ecosystem/connect/install-plugin" "$plugins" io.debezium:debezium-connector-$plugin >/dev/null || exit 1
  done
fi
nodes start 1 || { tail -20 "$dir/node-1.log" >&2; exit 1; }
cp "$WAR" "$dir/connect.tmp" && mv "$dir/connect.tmp" "$dir/node-1/deployments/milena-connect.war"

# Milena's Avro converter as a plugin of the stock worker.
mkdir -p "$dir/converter/avro"
unzip -qj "$WAR" 'WEB-INF/lib/avro*' 'WEB-INF/lib/*service-support*' -d "$dir/converter/avro" || exit 1
unzip -q "$WAR" 'WEB-INF/classes/org/milena/connect/converter/*' 'WEB-INF/classes/META-INF/services/*.Converter' -d "$dir/war" || exit 1
"$PEER_JAVA/bin/jar" -cf "$dir/converter/avro/converter.jar" -C "$dir/war/WEB-INF/classes" .
"$here/peer/kafka-up" 19291 "$dir/kafka" >/dev/null || exit 1
cat >"$dir/worker.properties" <<PROPERTIES
bootstrap.servers=127.0.0.1:19291
listeners=${api[kafka]}
group.id=connect
config.storage.topic=connect-configs
offset.storage.topic=connect-offsets
status.storage.topic=connect-status
config.storage.replication.factor=1
offset.storage.replication.factor=1
status.storage.replication.factor=1
key.converter=org.apache.kafka.connect.json.JsonConverter
value.converter=org.apache.kafka.connect.json.JsonConverter
exactly.once.source.support=enabled
plugin.discovery=service_load
plugin.path=$plugins,$dir/converter
PROPERTIES
# shellcheck disable=SC2086 # PEER_HEAP holds several options
"$PEER_JAVA/bin/java" $PEER_HEAP -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
  -Dlog4j2.configurationFile="$here/peer/log4j2-quiet.properties" -cp "$(cp_of tools-lib)" \
  org.apache.kafka.connect.cli.ConnectDistributed "$dir/worker.properties" >"$dir/worker.log" 2>&1 &
worker=$!

converters() {
  for role in key value; do
    echo "\"$role.converter\": \"org.milena.connect.converter.AvroConverter\","
    [ "$1" = ours ] || echo "\"$role.converter.schema.registry.url\": \"http://127.0.0.1:18180/milena/registry\",
      \"$role.converter.basic.auth.user.info\": \"admin:$password\","
  done
}
has_row() { [ -n "$(sql "$1" warehouse -c "SELECT 1 FROM orders WHERE id = $2")" ]; }

for side in ours kafka; do
  mkdir "$dir/pg-$side"
  [ "$(id -u)" != 0 ] || chown postgres "$dir/pg-$side"
  pg initdb -D "$dir/pg-$side" -U bench -A trust -E UTF8 --locale=C --no-sync || exit 1
  pg pg_ctl -D "$dir/pg-$side" -w -l "$dir/pg-$side/log" start \
    -o "-p ${database[$side]} -c listen_addresses=127.0.0.1 -c unix_socket_directories='' -c wal_level=logical -c fsync=off" || exit 1
  sql $side postgres -c 'CREATE DATABASE shop' -c 'CREATE DATABASE warehouse' || exit 1
  sql $side shop -c "CREATE TABLE orders (id bigint PRIMARY KEY, customer text NOT NULL, total numeric(10, 2), placed timestamptz NOT NULL);
    INSERT INTO orders VALUES (0, 'first', 0, now())" || exit 1
  await "the worker at ${api[$side]}" connect $side GET /health
  await "the source connector" connect $side PUT /connectors/source/config -d "{ $(converters $side)
    \"connector.class\": \"io.debezium.connector.postgresql.PostgresConnector\", \"plugin.name\": \"pgoutput\", \"topic.prefix\": \"$side\",
    \"database.hostname\": \"127.0.0.1\", \"database.port\": \"${database[$side]}\", \"database.dbname\": \"shop\", \"database.user\": \"bench\",
    \"topic.creation.default.partitions\": \"1\", \"topic.creation.default.replication.factor\": \"1\", \"exactly.once.support\": \"required\" }"
  await "the sink connector" connect $side PUT /connectors/sink/config -d "{ $(converters $side)
    \"connector.class\": \"io.debezium.connector.jdbc.JdbcSinkConnector\", \"topics\": \"$side.public.orders\",
    \"connection.url\": \"jdbc:postgresql://127.0.0.1:${database[$side]}/warehouse\", \"connection.username\": \"bench\",
    \"connection.password\": \"unchecked\", \"collection.name.format\": \"orders\", \"schema.evolution\": \"basic\", \"insert.mode\": \"upsert\",
    \"primary.key.mode\": \"record_key\", \"consumer.override.isolation.level\": \"read_committed\" }"
  await "the first row in the sink's table" has_row $side 0
done

RESULTS=$dir/results.jsonl TOLERANCE=1
echo "$(java --version | head -1); $(nproc) cores for everything; $ROWS rows per round"
for round in $(seq $((${WARM:-2} + rounds))); do
  if ((round % 2)); then order='ours kafka'; else order='kafka ours'; fi
  for side in $order; do
    last=$((round * ROWS)) start=$(date +%s%N)
    sql "$side" shop -c "DO \$\$ BEGIN FOR low IN $((last - ROWS + 1))..$last BY 100 LOOP
      INSERT INTO orders SELECT n, 'customer ' || n, n % 100000 / 100.0, now() FROM generate_series(low, low + 99) n; COMMIT;
      END LOOP; END \$\$" || exit 1
    await "the rows of round $round" has_row "$side" $last
    rate=$((ROWS * 1000000000 / ($(date +%s%N) - start)))
    [ "$(sql "$side" warehouse -c 'SELECT count(*) FROM orders')" = $((last + 1)) ] || fail "The sink's table of $side lacks rows."
    [ "$round" -le "${WARM:-2}" ] || echo "{\"label\":\"$side\",\"w\":\"pipeline\",\"rate\":$rate}" | tee -a "$RESULTS"
  done
done
judge pipeline rate "$(value ours pipeline rate)" "$(value kafka pipeline rate)" 0
