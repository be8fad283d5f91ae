# Sourced by jms.sh: starts and stops the broker and the load program of each side, "milena" and "artemis". Everything is below $dir.
declare -A PORT=([milena]=19091 [artemis]=19616) DATA=([milena]=$dir/data-1 [artemis]=$dir/artemis/data)
declare -A FACTORY=([milena]=org.milena.jms.MilenaConnectionFactory [artemis]=org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory)
declare -A ADDRESS=([milena]=127.0.0.1:19091 [artemis]=tcp://127.0.0.1:19616${ARTEMIS_URL_OPTIONS:+?$ARTEMIS_URL_OPTIONS})

# libraries PROFILE: the class path of a profile of pom.xml, resolved again when that has changed
libraries() {
  local file; file=$PEER_OUT/jms-$1-$(cksum < "$here/jms/pom.xml" | cut -d' ' -f1).classpath
  mkdir -p "$PEER_OUT"
  [ -s "$file" ] || mvn -B -q -f "$here/jms/pom.xml" -P"$1" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
    -Dmdep.outputFile="$file" >&2 || return 1
  cat "$file"
}

# Patches a copy of the EAR with the classes that PATCH names.
milena_prepare() {
  local patch
  ! is_distribution || fail "SERVER must be a WildFly: a distribution sets JVM options of its own, which Artemis would not get."
  [ -n "${PATCH:-}" ] || return 0
  mkdir "$dir/patched"
  cp "${EAR:-${BUILD:-$repo}/ear/target/milena.ear}" "$dir/milena.ear" || exit 1
  export EAR=$dir/milena.ear
  for patch in $PATCH; do
    (cd "$dir/patched" && "$bin/jar" xf "$EAR" "${patch%%=*}")
    [ -f "$dir/patched/${patch%%=*}" ] || fail "The EAR has no ${patch%%=*}."
    (cd "${patch#*=}" && zip -qr "$dir/patched/${patch%%=*}" . && cd "$dir/patched" && zip -q "$EAR" "${patch%%=*}") || exit 1
  done
}

milena_up() {
  H2=1 JDK_JAVA_OPTIONS="${MILENA_BROKER_OPTS:-}" NODE_OPTS="-Dmilena.data.dir=${DATA[milena]} ${NODE_OPTS:-}" milena_nodes start "$dir" 1 ||
    { tail -20 "$dir/node-1.log" >&2; exit 1; }
  BPIDS[milena]=$(listener "${PORT[milena]}")
}

# native_library DIR CLASS_PATH: unpacks Artemis' binding of libaio, and prints the JVM option that finds it
native_library() {
  mkdir "$1" && cd "$1" && "$bin/jar" xf "$(tr : '\n' <<< "$2" | grep 'artemis-native-')" lib
  echo "-Djava.library.path=$1/lib/linux-$(uname -m)"
}

# "artemis create" chooses libaio if it loads, and measures the disk for the journal's buffer timeout.
artemis_prepare() {
  local cli
  cli=$(libraries cli) || exit 1
  "$bin/javac" -proc:none -cp "$artemis_libraries" -d "$dir/classes" "$here/jms/ArtemisBroker.java" || exit 1
  native_path=$(native_library "$dir/native" "$artemis_libraries")
  "$bin/java" "$(native_library "$dir/cli" "$cli")" -Dartemis.home="$dir/cli" -cp "$cli" org.apache.activemq.artemis.cli.Artemis \
    create "$dir/artemis" --silent --user benchmark --password benchmark --allow-anonymous --host 127.0.0.1 --default-port "${PORT[artemis]}" \
    --no-web --no-amqp-acceptor --no-hornetq-acceptor --no-mqtt-acceptor --no-stomp-acceptor \
    --queues throughput,reply,group,backlog,warm-up ${ARTEMIS_CREATE_OPTIONS:-} \
    > "$dir/create.log" 2>&1 && [ -f "$dir/artemis/etc/broker.xml" ] || { cat "$dir/create.log" >&2; exit 1; }
  sed -i 's/protocols=CORE[A-Z,]*/protocols=CORE/' "$dir/artemis/etc/broker.xml"
}

# The audit loggers are off in Artemis' own logging configuration, too.
artemis_up() {
  local end=$((SECONDS + 600))
  : > "$dir/artemis.log"
  (cd "$dir/artemis" && exec "$bin/java" -Xms"$HEAP" -Xmx"$HEAP" $PEER_GC -Djava.net.preferIPv4Stack=true "$native_path" ${ARTEMIS_BROKER_OPTS:-} \
    -Dorg.slf4j.simpleLogger.log.org.apache.activemq.audit=off -Dartemis.instance="$dir/artemis" -cp "$dir/classes:$artemis_libraries" \
    ArtemisBroker etc/broker.xml) >> "$dir/artemis.log" 2>&1 < /dev/null &
  BPIDS[artemis]=$!
  until grep -q '^Ready: ' "$dir/artemis.log"; do
    [ $SECONDS -lt $end ] && kill -0 "${BPIDS[artemis]}" 2> /dev/null || { tail -20 "$dir/artemis.log" >&2; fail "Artemis did not start."; }
    sleep 0.2
  done
}

# broker_down SIDE: a clean stop, which also lets a profiler write its file
broker_down() {
  if [ "$1" = milena ]; then
    [ ! -f "$dir/node-1/pid" ] || milena_nodes stop "$dir" 1
    rm -f "$dir/node-1/pid"
  elif [ -n "${BPIDS[artemis]:-}" ]; then
    kill "${BPIDS[artemis]}"
    wait "${BPIDS[artemis]}"
  fi
  unset "BPIDS[$1]"
}

# load_up SIDE CLASS_PATH JVM_OPTIONS: a client for "ask" and "measured" of peer/lib.sh
load_up() {
  local in out
  mkfifo "$PEER_TMP/$1.in" "$PEER_TMP/$1.out"
  "$PEER_CLIENT_JAVA/bin/java" $PEER_CLIENT_OPTS $3 -cp "$dir/classes:$2:$api" JmsLoad "${FACTORY[$1]}" "${ADDRESS[$1]}" \
    < "$PEER_TMP/$1.in" > "$PEER_TMP/$1.out" 2> "$dir/client-$1.log" &
  CL_PID[$1]=$!
  exec {in}> "$PEER_TMP/$1.in" {out}< "$PEER_TMP/$1.out"
  CL_IN[$1]=$in CL_OUT[$1]=$out
}

# Waits, for two minutes at most, until brokers and clients use at most a tenth of a core. Clean-up after one run then does not slow the next.
settle() {
  local end=$((SECONDS + 120)) before
  sync -f "$dir"
  while [ $SECONDS -lt $end ]; do
    before=$(cpu ${BPIDS[*]} ${CL_PID[*]})
    sleep 0.5
    [ $(($(cpu ${BPIDS[*]} ${CL_PID[*]}) - before)) -gt $((HZ / 20)) ] || return 0
  done
  echo "The brokers are still busy after two minutes, which may disturb the next result." >&2
}
