# Sourced by the scripts that measure a cluster of this build alone. Gives them servers, a warm client and the REST API, and ends all that at the exit.
# SERVER is the home of a stock WildFly (default: the provisioned one). Needs a PostgreSQL's programs, curl, ports 19091 to 19095 and 20990.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
password=${PASSWORD:-benchmark-$RANDOM$RANDOM}
servers=${SERVERS:-3}
export PEER_RF=$servers HEAP=${HEAP:-1g} NODE_OPTS="-Dmilena.admin.password=$password -Dmilena.group.initial.rebalance.delay.ms=0 ${NODE_OPTS:-}"
. "$here/peer/lib.sh"
[ -d "$PEER_OUT/classes" ] || "$here/peer/setup" >&2
dir=$(mktemp -d)
chmod 755 "$dir" # PostgreSQL does not run as root
nodes() { "$here/../../arquillian-tests/cluster/nodes" "$1" "$dir" "${@:2}" >&2; }
trap 'clients_stop; nodes down; [ -n "${KEEP:-}" ] || rm -rf "$dir"' EXIT
pids() { paste -d, "$dir"/node-*/pid; }
# rest METHOD PATH [JSON]
rest() { curl -sS --fail-with-body -u "admin:$password" -X "$1" ${3:+-H 'Content-Type: application/json' -d "$3"} "http://127.0.0.1:18180/milena/api/v1$2"; }
set_for_all() { rest PATCH /brokers/settings "{\"settings\":{\"$1\":\"$2\"}}"; }
# until_true WHAT COMMAND...: for five minutes at most
until_true() {
  local end=$((SECONDS + 300))
  until "${@:2}" > /dev/null 2>&1; do [ $SECONDS -lt $end ] || { echo "Not within five minutes: $1" >&2; exit 1; }; sleep 0.5; done
}
nodes up "$servers" || exit 1
until_true "the REST API answers" rest GET /members
bootstrap=$(seq -s, -f 127.0.0.1:1909%g "$servers")
