# Sourced by security.sh and production.sh: one WildFly with this build and one Apache Kafka, with the same certificate, configs, JDK,
# collector and heap. Ends both at the exit.
#
# SERVER (a distribution or a stock WildFly; default: the provisioned one), EAR (the build's), HEAP (1g), PEER_JAVA, KAFKA_PORT (19292), NODE_OPTS (for
# Milena's JVM, such as -Dmilena.tls.provider=jdk), KEEP=1 keeps the logs. Needs port 19091.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
port=${KAFKA_PORT:-19292}
export HEAP=${HEAP:-1g}
export PEER_HEAP="-Xms${MIN_HEAP:-$HEAP} -Xmx$HEAP"
. "$here/judge.sh"
. "$here/peer/lib.sh"
export PEER_JAVA
fail() { echo "$1" >&2; exit 1; }
ensure_client
declare -A address=([ours]=127.0.0.1:19091 [kafka]=127.0.0.1:$port) pid provider
[ -z "$(listener "${address[ours]}")" ] || fail "Another process listens on ${address[ours]}. Stop it first."

dir=$(mktemp -d)
stop() {
  clients_stop
  "$PEER_DIR/kafka-down" "$dir/kafka" KILL
  [ ! -f "$dir/node-1/pid" ] || milena_nodes kill "$dir" 1
  if [ -n "${KEEP:-}" ]; then echo "The logs are in $dir" >&2; else rm -rf "$dir"; fi
}
trap stop EXIT

password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
keytool() { "$PEER_JAVA/bin/keytool" "$@" -alias broker -keystore "$dir/broker.p12" -storepass "$password"; }
keytool -genkeypair -keyalg RSA -keysize 2048 -dname CN=localhost -ext SAN=IP:127.0.0.1 -validity 365 || exit 1
keytool -exportcert -rfc > "$dir/broker.pem" || exit 1
trust="ssl.truststore.type=PEM
ssl.truststore.location=$dir/broker.pem"

# brokers_up PLAINTEXT|SSL|SASL_SSL CONFIGS [KAFKA_CONFIGS]: starts both at the same time, and sets pid and provider
brokers_up() {
  local listeners=$1://${address[kafka]},CONTROLLER://127.0.0.1:$((port + 1)) starting
  mkdir "$dir/milena"
  # The last two are those that kafka-up sets.
  cat > "$dir/milena/milena.properties" <<P
ssl.keystore.type=PKCS12
ssl.keystore.location=$dir/broker.p12
ssl.keystore.password=$password
$trust
$2
group.initial.rebalance.delay.ms=0
log.segment.delete.delay.ms=1000
P
  H2=1 NODE_OPTS="-Dmilena.data.dir=$dir/milena -Dmilena.listeners=$1://${address[ours]} ${NODE_OPTS:-}" milena_nodes start "$dir" 1 &
  starting=$!
  pid[kafka]=$(KAFKA_EXTRA="$(cat "$dir/milena/milena.properties")
listeners=$listeners
advertised.listeners=$listeners
listener.security.protocol.map=CONTROLLER:PLAINTEXT,$1:$1
inter.broker.listener.name=$1
${3:-}" "$PEER_DIR/kafka-up" "$port" "$dir/kafka")
  wait $starting || { tail -20 "$dir/node-1.log" >&2; exit 1; }
  [ -n "${pid[kafka]}" ] || exit 1
  pid[ours]=$(listener "${address[ours]}")
  provider[ours]=$(sed -n 's/.*uses TLS by \([^,]*\),.*/\1/p' "$dir/node-1.log")
  provider[kafka]="the JDK" # Kafka has no other unless ssl.provider names one
}
