#!/bin/bash
# single.sh [ROUNDS=3]: one server with this build's EAR against one Apache Kafka broker, in plaintext. Records of 1 KB and of 100 bytes are written to
# 12 partitions and read again. Exits with 1 if a record costs more than 0.4 of Kafka's CPU. tls-lib.sh and rounds.sh list the variables.
. "$(dirname "$0")/tls-lib.sh"
. "$here/rounds.sh"
brokers_up PLAINTEXT ""
for l in ours kafka; do client_start $l "${address[$l]}" "${pid[$l]}"; done
RESULTS=$PEER_OUT/single.jsonl
run_rounds '^p12-(1k|100b)-all-l5-b16$' "${1:-3}"
for w in {p,c}12-{1k,100b}-all-l5-b16; do against $w bus "$w, broker CPU per record, us" at-most 0.4; done
exit $FAILED
