#!/bin/bash
# security.sh [ROUNDS=5]: this build beside Apache Kafka, both with SASL_SSL, SCRAM-SHA-512 and 10,000 ACLs, on one machine, in one run.
#
# Starts a WildFly and a Kafka with the same security configs, certificate, JDK and heap. In each round a client that is no super user produces a
# gigabyte to each broker and consumes it again; the broker that begins alternates. PEER_WARM (4) rounds before them are for the JIT compilers.
# The targets, producing and consuming: at least 1.2 times Kafka's rate, at most 0.6 of its CPU per GB. Exits with 1 if one is missed.
#
# SERVER (the home of a stock WildFly; default: the provisioned one), EAR (the build's), HEAP (1g), PEER_JAVA, PEER_SCALE (100 percent of the
# records), KAFKA_PORT (19292), NODE_OPTS (for our JVM, such as -Dmilena.tls.provider=jdk), KEEP=1 keeps the logs. Needs port 19091 and 2 GB of disk.
here=$(cd "$(dirname "$0")" && pwd)
rounds=${1:-5} workload=p12-1k-all-l5-b16 acls=10000 port=${KAFKA_PORT:-19292}
[[ $rounds =~ ^[1-9][0-9]*$ ]] || { sed -n '2,9p' "$0" >&2; exit 2; }
export HEAP=${HEAP:-1g}
export MIN_HEAP=$HEAP PEER_HEAP="-Xms$HEAP -Xmx$HEAP"
. "$here/judge.sh"
. "$here/peer/lib.sh"
export PEER_JAVA JAVA_HOME=$PEER_JAVA
fail() { echo "$1" >&2; exit 1; }
[ -d "$PEER_OUT/classes" ] || "$PEER_DIR/setup" >&2 || exit 1
[ "$PEER_OUT/classes/PeerClient.class" -nt "$PEER_DIR/PeerClient.java" ] ||
  "$PEER_CLIENT_JAVA/bin/javac" -nowarn -proc:none -cp "$(cp_of tools-lib)" -d "$PEER_OUT/classes" "$PEER_DIR/PeerClient.java" || exit 1
declare -A address=([ours]=127.0.0.1:19091 [kafka]=127.0.0.1:$port) pid provider
[ -z "$(listener "${address[ours]}")" ] || fail "Another process listens on ${address[ours]}. Stop it first."

dir=$(mktemp -d)
nodes() { H2=1 NODE_OPTS="-Dmilena.data.dir=$dir/milena -Dmilena.listeners=SASL_SSL://${address[ours]} ${NODE_OPTS:-}" \
  "$here/../../arquillian-tests/cluster/nodes" "$1" "$dir" "${@:2}" >&2; }
stop() {
  clients_stop
  "$PEER_DIR/kafka-down" "$dir/kafka"
  [ ! -f "$dir/node-1/pid" ] || nodes stop 1
  if [ -n "${KEEP:-}" ]; then echo "The logs are in $dir" >&2; else rm -rf "$dir"; fi
}
trap stop EXIT

password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
keytool() { "$PEER_JAVA/bin/keytool" "$@" -alias broker -keystore "$dir/broker.p12" -storepass "$password"; }
keytool -genkeypair -keyalg RSA -keysize 2048 -dname CN=localhost -ext SAN=IP:127.0.0.1 -validity 365 || exit 1
keytool -exportcert -rfc > "$dir/broker.pem" || exit 1
trust="ssl.truststore.type=PEM
ssl.truststore.location=$dir/broker.pem"
# login MECHANISM MODULE USER: a client's configs
login() {
  printf '%s\n' "$trust" security.protocol=SASL_SSL "sasl.mechanism=$1" \
    "sasl.jaas.config=org.apache.kafka.common.security.$2 required username=\"$3\" password=\"$password\";"
}
login PLAIN plain.PlainLoginModule operator > "$dir/operator.properties"
login SCRAM-SHA-512 scram.ScramLoginModule application > "$dir/application.properties"

# The configs of both brokers. The operator only creates the user and the ACLs. The last two are those that kafka-up sets.
mkdir "$dir/milena"
cat > "$dir/milena/milena.properties" <<P
ssl.keystore.type=PKCS12
ssl.keystore.location=$dir/broker.p12
ssl.keystore.password=$password
$trust
sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
username="operator" password="$password" user_operator="$password";
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:operator
group.initial.rebalance.delay.ms=0
log.segment.delete.delay.ms=1000
P
nodes start 1 || { tail -20 "$dir/node-1.log" >&2; exit 1; }
pid[ours]=$(listener "${address[ours]}")
provider[ours]=$(sed -n 's/.*uses TLS by \([^,]*\),.*/\1/p' "$dir/node-1.log")
# Kafka's broker reaches the controller in its own process as ANONYMOUS. No client uses that listener.
listeners=SASL_SSL://${address[kafka]},CONTROLLER://127.0.0.1:$((port + 1))
pid[kafka]=$(KAFKA_EXTRA="$(cat "$dir/milena/milena.properties")
listeners=$listeners
advertised.listeners=$listeners
listener.security.protocol.map=CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
inter.broker.listener.name=SASL_SSL
super.users=User:operator;User:ANONYMOUS" "$PEER_DIR/kafka-up" "$port" "$dir/kafka") || exit 1
provider[kafka]="the JDK" # Kafka has no other unless ssl.provider names one

echo "Both brokers: $("$PEER_JAVA/bin/java" --version | head -1), $PEER_HEAP, $acls ACLs; $(nproc) cores for brokers and clients"
for l in ours kafka; do
  tls=$("$PEER_CLIENT_JAVA/bin/java" -XX:TieredStopAtLevel=1 -Dlog4j2.configurationFile="$PEER_DIR/log4j2-quiet.properties" \
    -cp "$(cp_of tools-lib)" "$here/SecuritySetup.java" "${address[$l]}" "$dir/operator.properties" application $acls <<< "$password") || exit 1
  printf '  %-6s %s by %s\n' $l "$tls" "${provider[$l]}"
  PEER_CLIENT_OPTS="$PEER_CLIENT_OPTS -Dpeer.config=$dir/application.properties" client_start $l "${address[$l]}" "${pid[$l]}"
  ask $l create forbidden 1 1
  [[ $REPLY = *TopicAuthorizationException* ]] || fail "$l did not deny the client a topic for which it has no ACL: $REPLY"
done

RESULTS=$PEER_OUT/security.jsonl
: > "$RESULTS"
for round in $(seq $((1 - ${PEER_WARM:-4})) "$rounds"); do
  for l in $([ $((round % 2)) != 0 ] && echo ours kafka || echo kafka ours); do run_one $l $workload; done > "$dir/round"
  ! grep '"err"' "$dir/round" >&2 || fail "A workload has failed. See $PEER_OUT/client-*.err."
  if [ "$round" -gt 0 ]; then cat "$dir/round" >> "$RESULTS"; echo "round $round done" >&2; fi
done
"$PEER_DIR/table" "$RESULTS"

echo
echo "Cores in use. A client that keeps one thread busy, or leaves the broker no core, limits the rate itself:"
for w in $workload "c${workload#p}"; do
  for l in ours kafka; do
    awk -v w="$w" -v l=$l -v c="$(value $l "$w" ccpu)" -v b="$(value $l "$w" bcpu)" -v t="$(value $l "$w" wall)" \
      'BEGIN { printf "  %-26s %-6s client %.2f, broker %.2f: the client has %.0f %% of the CPU\n", w, l, c / t, b / t, 100 * c / (c + b) }'
  done
done

echo
echo "Targets (p: producing, c: consuming): a rate of at least 1.2 times Kafka's, and at most 0.6 of its CPU seconds per GB (bgb):"
FAILED=0
for w in $workload "c${workload#p}"; do
  TOLERANCE=0.833333 judge "$w" rate "$(value ours "$w" rate)" "$(value kafka "$w" rate)" '' || FAILED=1 # Kafka's rate by ours: 1 / 1.2
  TOLERANCE=0.6 judge "$w" bgb "$(value ours "$w" bgb)" "$(value kafka "$w" bgb)" 1 || FAILED=1
done
exit $FAILED
