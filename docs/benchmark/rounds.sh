# Sourced by cluster.sh, which has started the clients "ours" and "kafka" and set RESULTS.

# run_rounds WORKLOADS ROUNDS: warms up for WARM_SECONDS (15), runs each workload on both for PEER_SECONDS (10) in each round, and prints the tables
run_rounds() {
  local w l round
  : > "$RESULTS"
  for w in $(pick "$1"); do
    for l in ours kafka; do PEER_SECONDS=${WARM_SECONDS:-15} PEER_TIMEOUT=600 PEER_PAUSE=0 run_one $l "$w"; done
  done > "$PEER_TMP/warm-up"
  grep '"err"' "$PEER_TMP/warm-up" >&2
  for round in $(seq "$2"); do
    for w in $(pick "$1"); do
      for l in $([ $((round % 2)) = 1 ] && echo ours kafka || echo kafka ours); do PEER_SECONDS=${PEER_SECONDS:-10} run_one $l "$w"; done
    done >> "$RESULTS"
    echo "round $round done after $SECONDS s" >&2
  done
  "$PEER_DIR/table" "$RESULTS"
  printf '\n%-32s %9s %9s %9s\n' "Broker CPU per record, us" total kernel compiler
  for w in $(sed 's/.*"w":"\([^"]*\)".*/\1/' "$RESULTS" | sort -u); do
    for l in ours kafka; do printf '%-24s %-7s %9s %9s %9s\n' "$w" $l "$(value $l "$w" bus)" "$(value $l "$w" kernel)" "$(value $l "$w" jit)"; done
  done
  printf '\nTargets (Milena / Kafka):\n'
  FAILED=0
  ! grep '"err"' "$RESULTS" >&2 || FAILED=1
}

# against WORKLOAD FIELD WHAT KIND LIMIT: checks a target, if the workload has run
against() { ! grep -q "\"w\":\"$1\"" "$RESULTS" || target "$3" "$(value ours "$1" "$2")" "$(value kafka "$1" "$2")" "$4" "$5"; }
