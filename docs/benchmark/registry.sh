#!/bin/bash
# registry.sh URL BOOTSTRAP [VERSIONS=100000]: what a look-up by id costs the server with 100 schema versions and with many, and their heap.
#
# URL (http://127.0.0.1:8080/milena) and BOOTSTRAP are those of a new server, without a topic _schemas. PASSWORD is admin's. Needs kcat and jcmd.
# The versions are produced to _schemas, as a mirror would. Prints the CPU of the whole process in ms per look-up, the mean of LOOKUPS (20000).
# The targets: a look-up costs at most 1.5 times as much as with 100 versions, and the live heap grows by less than 150 MB.
set -eu
[ $# -ge 2 ] || { sed -n '2,6p' "$0" >&2; exit 2; }
URL=$1 BOOTSTRAP=$2 VERSIONS=${3:-100000} LOOKUPS=${LOOKUPS:-20000}
. "$(dirname "$0")/judge.sh"
PID=$(listener "$BOOTSTRAP")

cpu() { awk -v hz="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); print ($12 + $13) * 1000 / hz }' /proc/"$PID"/stat; }
heap() { jcmd "$PID" GC.class_histogram | awk '$1 == "Total" { printf "%.1f\n", $3 / 1048576 }'; }
api() { curl -sS --fail -u "admin:$PASSWORD" -H 'Content-Type: application/json' "$@"; }

# Versions FROM to TO, ten per subject. Each is a distinct Avro record of ten fields, about 500 characters.
produce() {
  awk -v from="$1" -v to="$2" 'BEGIN { for (id = from; id <= to; id++) {
    at = sprintf("\"subject\":\"topic-%d-value\",\"version\":%d", int((id - 1) / 10), (id - 1) % 10 + 1)
    fields = ""
    for (f = 0; f < 10; f++) fields = fields sprintf("%s{\"name\":\"field_%d_%d\",\"type\":\"long\",\"default\":0}", f ? "," : "", id, f)
    schema = "{\"type\":\"record\",\"name\":\"Event\",\"fields\":[" fields "]}"
    gsub(/"/, "\\\"", schema)
    printf "{\"keytype\":\"SCHEMA\",%s,\"magic\":1}|{%s,\"id\":%d,\"schema\":\"%s\",\"deleted\":false}\n", at, at, id, schema
  } }' | kcat -b "$BOOTSTRAP" -t _schemas -P -K '|'
  api --retry 5 "$URL/registry/schemas/ids/$2" | grep -q "field_$2_9" || { echo "The registry does not return schema $2" >&2; exit 1; }
}

# Random ids up to HIGHEST, over one connection.
lookups() {
  awk -v n="$LOOKUPS" -v highest="$1" -v url="$URL" 'BEGIN { for (i = 0; i < n; i++)
    printf "url = \"%s/registry/schemas/ids/%d\"\n", url, 1 + int(rand() * highest) }' | api --fail-early -K - >/dev/null
}

measure() {
  lookups "$1" # warms up
  local before
  before=$(cpu)
  lookups "$1"
  awk -v a="$before" -v b="$(cpu)" -v n="$LOOKUPS" 'BEGIN { printf "%.4f\n", (b - a) / n }'
}

api "$URL/registry/status" | grep -q ABSENT || { echo "The server already has a topic _schemas" >&2; exit 1; }
api -d '{"name":"_schemas","partitions":1}' "$URL/api/v1/topics" >/dev/null
produce 1 100
lookups 100
few=$(measure 100) few_heap=$(heap)
produce 101 "$VERSIONS"
many=$(measure "$VERSIONS") many_heap=$(heap)
printf 'versions cpu-ms heap-MB\n100 %s %s\n%s %s %s\n' "$few" "$few_heap" "$VERSIONS" "$many" "$many_heap"
awk -v few="$few" -v many="$many" -v a="$few_heap" -v b="$many_heap" 'BEGIN {
  fast = many <= 1.5 * few; small = b - a < 150
  printf "look-up ratio %.2f %s\nheap growth %.1f MB %s\n", many / few, fast ? "ok" : "MISSED", b - a, small ? "ok" : "MISSED"
  exit !(fast && small) }'
