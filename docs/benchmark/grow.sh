#!/bin/bash
# grow.sh [BYTES_PER_SECOND=20000000]: a cluster grows from three servers to five while a producer writes as fast as it can, and loses one again. Tells
# the producer's rate and what each broker holds before, during and after the moves, of which each broker copies so many bytes a second.
. "$(dirname "$0")/cluster-lib.sh"
client_start ours $bootstrap "$(pids)"
ask ours create orders 30 3
rest PATCH /topics/orders/settings '{"settings":{"retention.bytes":30000000,"segment.bytes":10000000}}' # by which the moves have an end
set_for_all milena.move.bytes.per.second "${1:-20000000}"
produce() { BPIDS[ours]=$(pids | tr , ' '); measured ours "$1" produce orders 150000 1 "$K1" acks=all linger.ms=5 batch.size=16384; }
members() { rest GET /members | grep -oE '"(id|leaders|replicas)":[0-9]+' | tr -d '"' | paste - - - | sed "s/^/$1: /"; }
has_moves() { rest GET /moves | grep -q '"partition"'; }
lacks_moves() { ! has_moves; }
lists() { rest GET /brokers | grep -q "\"id\":$1,"; }
leads_a_fifth() { rest GET /members | grep -qE '"id":5,("[a-zA-Z]+":[^,]+,)*"leaders":6,'; }

for _ in 1 2 3 4; do produce warm-up; done > /dev/null
for _ in 1 2 3; do produce before; done
members before
nodes start 4 5
until_true "broker 4 has joined" lists 4
until_true "broker 5 has joined" lists 5
since=$SECONDS
echo "bytes to be copied: $(rest POST /moves '{}' | grep -oE '"bytes":[0-9]+' | cut -d: -f2 | sort -n | tail -1)"
while has_moves && [ $((SECONDS - since)) -lt 180 ]; do produce during; done
until_true "all partitions have arrived" lacks_moves
echo "moved within $((SECONDS - since)) s"
until_true "the new brokers lead their share" leads_a_fifth
for _ in 1 2; do produce warm-up; done > /dev/null
for _ in 1 2 3; do produce after; done
members after

set_for_all milena.move.bytes.per.second 9223372036854775807
rest POST /moves '{"leaving":[5]}' > /dev/null
until_true "broker 5 is empty" lacks_moves
nodes stop 5
until_true "broker 5 is removed" rest DELETE /members/5
produce "without 5"
members "without 5"
