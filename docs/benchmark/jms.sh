#!/bin/bash
# jms.sh [throughput|reply|group|backlog]...: Milena's Jakarta Messaging provider against ActiveMQ Artemis; by default all workloads.
#
#   throughput  16 senders of persistent messages and 16 listeners on one queue. The target: 1.5 times Artemis' rate
#   reply       a persistent request, and its reply on a temporary queue. The target: at most 1.2 times Artemis' p50
#   group       one session drains one message group in transactions of 100. The target: Artemis' rate
#   backlog     16 listeners drain five million messages from disk. The target: twice Artemis' rate
#
# Exits with 1 if a target is missed or a check fails. README.md has the variables. Needs Maven, and ports 19091 and 19616.
set -o pipefail
WORKLOADS=${*:-throughput reply group backlog}
for w in $WORKLOADS; do [[ $w =~ ^(throughput|reply|group|backlog)$ ]] || { sed -n '2,9p' "$0" >&2; exit 2; }; done
here=$(cd "$(dirname "$0")" && pwd)
repo=$(cd "$here/../.." && pwd)
# The heap and the JVM options of Artemis' own start script, for both brokers
export HEAP=${HEAP:-2g}
PEER_GC=${PEER_GC:--XX:+UseG1GC -XX:+UseStringDeduplication -XX:AutoBoxCacheMax=20000 --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED}
PEER_TIMEOUT=${PEER_TIMEOUT:-1800}
SIDES=${SIDES:-milena artemis} JMS_CLASSPATH=${JMS_CLASSPATH:-$repo/jca-connector/jms/jar/target/milena-jms.jar}
ROUNDS=${ROUNDS:-5} SENDERS=${SENDERS:-16} RECEIVERS=${RECEIVERS:-16} SIZE=${SIZE:-1024}
BACKLOG=${BACKLOG:-5000000} BACKLOG_SIZE=${BACKLOG_SIZE:-256} BACKLOG_ROUNDS=${BACKLOG_ROUNDS:-1} BACKLOG_WARM_UP=${BACKLOG_WARM_UP:-200000}
. "$here/judge.sh"
. "$here/peer/lib.sh"
fail() { echo "$1" >&2; exit 1; }
has() { [[ " $1 " = *" $2 "* ]]; }
[[ $SIDES =~ ^(milena|artemis|milena\ artemis)$ ]] || fail "SIDES is milena, artemis or \"milena artemis\"."
[[ $ROUNDS,$BACKLOG_ROUNDS =~ ^[1-9][0-9]*,[1-9][0-9]*$ ]] || fail "ROUNDS and BACKLOG_ROUNDS must be positive numbers."
! has "$SIDES" milena || [[ $JMS_CLASSPATH = *[:*]* || -e $JMS_CLASSPATH ]] || fail "$JMS_CLASSPATH does not exist. Build it, or set JMS_CLASSPATH."

bin=$PEER_JAVA/bin dir=$(mktemp -d)
RESULTS=$dir/results.jsonl FAILED=0
. "$here/jms/processes.sh"
stop() {
  clients_stop
  for side in $SIDES; do broker_down "$side"; done
  if [ -n "${KEEP:-}" ]; then echo "The logs are in $dir" >&2; else rm -rf "$dir"; fi
}
trap stop EXIT

# run FILE SIDE WORKLOAD COMMAND...: appends a result to FILE, or ends the script if the load program's checks fail
run() {
  measured "${@:2}" > "$dir/line"
  ! grep '"err"' "$dir/line" >&2 || { tail -30 "$dir/client-$2.log" >&2; fail "The measurement has failed, so there is no result."; }
  [ "$1" = "$RESULTS" ] || printf 'not counted: '
  tee -a "$1" < "$dir/line"
}

# in_turn ROUND: the sides, which take turns to go first
in_turn() { if [ $(($1 % 2)) = 1 ]; then echo $SIDES; else printf '%s\n' $SIDES | tac; fi; }

# timed WORKLOAD WARM_SECONDS SECONDS ARGUMENTS...: the warm-up has two halves, so that its last line shows whether the compiler has finished
timed() {
  local round side
  for round in 1 2; do
    for side in $(in_turn $round); do run /dev/null "$side" "$1" "$1" "$1" "$SIZE" $((($2 + 1) / 2)) "${@:4}"; done
  done
  for round in $(seq "$ROUNDS"); do
    for side in $(in_turn "$round"); do settle; run "$RESULTS" "$side" "$1" "$1" "$1" "$SIZE" "$3" "${@:4}"; done
  done
}
throughput() { timed throughput "${WARM_SECONDS:-80}" "${RUN_SECONDS:-8}" "$SENDERS" "$RECEIVERS"; }
reply() { timed reply "${WARM_SECONDS:-80}" "${RUN_SECONDS:-4}"; }
group() { timed group "${WARM_SECONDS:-200}" "${RUN_SECONDS:-4}"; }

# Fills each queue once. Each round starts the broker on a copy of the data, while the other broker is stopped.
backlog() {
  local round side
  for side in $SIDES; do
    run /dev/null "$side" fill fill backlog "$BACKLOG_SIZE" "$BACKLOG"
    broker_down "$side"
    mv "${DATA[$side]}" "$dir/filled-$side" || exit 1
  done
  for round in $(seq "$BACKLOG_ROUNDS"); do
    for side in $(in_turn "$round"); do
      cp -a --sparse=never "$dir/filled-$side" "${DATA[$side]}" || exit 1
      "${side}_up"
      run /dev/null "$side" fill fill warm-up "$BACKLOG_SIZE" "$BACKLOG_WARM_UP" > /dev/null
      run /dev/null "$side" backlog drain warm-up "$BACKLOG_SIZE" "$BACKLOG_WARM_UP" "$RECEIVERS"
      settle
      find "${DATA[$side]}" -type f -size +1M -exec dd if={} iflag=nocache count=0 status=none \; # out of the page cache
      run "$RESULTS" "$side" backlog drain backlog "$BACKLOG_SIZE" "$BACKLOG" "$RECEIVERS"
      broker_down "$side"
      rm -rf "${DATA[$side]}"
    done
  done
}

# row WORKLOAD FIELD WHAT
row() {
  local side
  has "$WORKLOADS" "$1" || return 0
  printf '%-36s' "$1, $3"
  for side in $SIDES; do printf ' %-40s' "$(spread "$side" "$1" "$2")"; done
  [ "$SIDES" != "milena artemis" ] || ratio milena artemis "$1" "$2"
  echo
}

# against WORKLOAD FIELD KIND LIMIT
against() { ! has "$WORKLOADS" "$1" || target "$1, $2 (Milena / Artemis)" "$(value milena "$1" "$2")" "$(value artemis "$1" "$2")" "$3" "$4"; }

for side in $SIDES; do [ -z "$(listener "${PORT[$side]}")" ] || fail "Another process listens on port ${PORT[$side]}. Stop it first."; done
api=$(libraries api) || exit 1
"$PEER_CLIENT_JAVA/bin/javac" -proc:none -cp "$api" -d "$dir/classes" "$here"/jms/{JmsLoad,Receivers,Bodies}.java || exit 1
echo "$("$bin/java" --version | head -1); $(nproc) cores for broker and clients; each broker with a heap of $HEAP and $PEER_GC"
if has "$SIDES" artemis; then # first, so that nothing else runs while it measures the disk
  artemis_libraries=$(libraries artemis) || exit 1
  sync -f "$dir"
  artemis_prepare
  artemis_up
  sed -n 's/^Ready: //p' "$dir/artemis.log"
  load_up artemis "$artemis_libraries" "${ARTEMIS_CLIENT_OPTS:-}"
fi
if has "$SIDES" milena; then
  milena_prepare
  milena_up
  load_up milena "$JMS_CLASSPATH" "${MILENA_CLIENT_OPTS:-}"
fi
for w in throughput reply group backlog; do ! has "$WORKLOADS" $w || $w; done

printf '\n%-36s' "median (range, spread)"
printf ' %-40s' $SIDES
echo
row throughput rate messages/s
row throughput bus "broker CPU in us"
row reply p50 "p50 in us"
row reply p99 "p99 in us"
row group rate messages/s
row backlog rate messages/s
row backlog bus "broker CPU in us"
echo "The script took $SECONDS s."
if [ "$SIDES" = "milena artemis" ]; then
  against throughput rate at-least 1.5
  against reply p50 at-most 1.2
  against group rate at-least 1
  against backlog rate at-least 2
fi
exit $FAILED
