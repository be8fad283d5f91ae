# shellcheck shell=sh
# Fails an upgrade or a rollback to $REPLICAS brokers if one of the brokers that it would remove has replicas.

refuse() {
    echo "The number of brokers stays at $current. $1" >&2
    exit 1
}

if ! brokers=$(api "/apis/apps/v1/namespaces/$POD_NAMESPACE/statefulsets/$STATEFUL_SET"); then
    # Argo CD also runs this before the first installation.
    [ "$(field reason "$brokers")" != NotFound ] || exit 0
    echo "Nothing is changed, because the StatefulSet $STATEFUL_SET cannot be read: $(field message "$brokers")" >&2
    exit 1
fi
current=$(field spec.replicas "$brokers")
[ "$REPLICAS" -lt "$current" ] || exit 0

[ -n "${TOKEN:-}" ] || refuse "To check that the others have no replicas, the secret $TOKEN_SECRET needs the key viewer."
members=$(printf 'Authorization: Bearer %s\n' "$TOKEN" |
    curl --silent --show-error --fail --max-time 60 --noproxy '*' --header @- "$MILENA/api/v1/members") ||
    refuse "$MILENA does not list its brokers. Check that they are ready, and the key viewer of the secret $TOKEN_SECRET."

# One line for each broker, with its id and its number of replicas.
counts=$(printf '%s' "$members" | tr -d ' \n' | sed 's/"cache":{[^}]*}//g' | tr '{' '\n' |
    sed -n 's/.*"id":\([0-9]*\).*"replicas":\([0-9]*\).*/\1 \2/p')
[ -n "$counts" ] || refuse "The list of brokers from $MILENA cannot be read."
remaining=$(echo "$counts" | awk -v first="$REPLICAS" '$1 >= first && $2 > 0 { printf "Broker %s has %s replicas. ", $1, $2 }')
[ -z "$remaining" ] || refuse "${remaining}Drain it first: see \"Drain and remove a broker\" in the manual."
echo "The brokers from id $REPLICAS on have no replicas."
