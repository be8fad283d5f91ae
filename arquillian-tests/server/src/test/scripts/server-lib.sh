# Shared by first-run and upgrade: one server as a background job, and the order service's records and rows.
# Arguments: the Kafka port, and a port offset for WildFly.
# shellcheck shell=bash
set -euo pipefail
set -m # every job a process group of its own, as in a terminal
port=${1:-9092} offset=${2:-0} bootstrap=127.0.0.1:${1:-9092}
here=$(cd "$(dirname "$0")" && git rev-parse --show-toplevel)
if ! command -v kcat > /dev/null; then
    echo "SKIPPED: kcat is not installed (Debian: apt-get install kcat)"
    [ -z "${CI:-}" ]; exit
fi
work=$(mktemp -d)
log=$work/log ordered=0
export MILENA_LISTENERS=PLAINTEXT://$bootstrap
job=
finish() {
    [ -z "$job" ] || interrupt
    rm -rf "$work"
}
trap finish EXIT

# As Ctrl-C in a terminal, to Maven and the server that it started both; but by a signal that no shell ignores in the background.
interrupt() {
    kill -TERM -- "-$job" 2> /dev/null || true
    kill -CONT -- "-$job" 2> /dev/null || true
    wait "$job" || true
    job=
}

fail() {
    echo "${0##*/}: $1"
    tail -30 "$log"
    exit 1
}

# wait_for SECONDS WHAT CONDITION...
wait_for() {
    local deadline=$((SECONDS + $1)) what=$2
    shift 2
    until "$@"; do
        [ $SECONDS -lt $deadline ] || fail "waited too long for $what"
        kill -0 "$job" 2> /dev/null || fail "the server ended before $what"
        sleep 1
    done
}

# The README's start command.
run() {
    : > "$log"
    echo "start wildfly ${0##*/}" >> "${MILENA_TEST_STARTS:-/dev/null}"
    # shellcheck disable=SC2086
    mvn -B -ntp ${MAVEN_ARGS:-} -pl ear -am -Dmaven.test.skip package wildfly:provision wildfly:run \
        -Dwildfly.port=$((9990 + offset)) -Dwildfly.serverArgs=-Djboss.socket.binding.port-offset="$offset" > "$log" 2>&1 &
    job=$!
    wait_for 1800 "the welcome" grep -q 'Welcome to Milena' "$log"
}

open() {
    (exec 3<> "/dev/tcp/127.0.0.1/$port") 2> /dev/null
}

stop() {
    interrupt
    wait_until_closed
}

wait_until_closed() {
    local deadline=$((SECONDS + 300))
    while open; do
        [ $SECONDS -lt $deadline ] || fail "port $port is still open"
        sleep 1
    done
}

order() {
    seq -f '{"id":"%.0f","article":"Bücher","quantity":1}' $((ordered + 1)) $((ordered + $1)) | kcat -b "$bootstrap" -t orders -P
    ordered=$((ordered + $1))
}

# Each order has exactly one row in the database and one record in the topic of shipments.
all_shipped_once() {
    local expected rows shipments
    expected=$(seq "$ordered")
    rows=$(curl -sf --noproxy '*' "http://127.0.0.1:$((8080 + offset))/order-service/orders" | grep -oP '"id":"\K\d+' | sort -n) || return 1
    shipments=$(timeout 30 kcat -b "$bootstrap" -t shipments -C -e -q | grep -oP '"order":"\K\d+' | sort -n) || return 1
    [ "$rows" = "$expected" ] && [ "$shipments" = "$expected" ]
}

# Copies this checkout's sources to the current directory.
copy_sources() {
    git -C "$here" ls-files -z --cached --others --exclude-standard --deduplicate | tar -C "$here" --null --ignore-failed-read -T - -cf - | tar -xmf -
}
