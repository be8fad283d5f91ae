# shellcheck shell=sh
# Replaces the outdated pods of the StatefulSet $STATEFUL_SET, and never stops a running broker while another is down.
# It keeps no state, so it can be restarted at any time. See docs/decisions/0094-rollouts-evict-brokers.md.
pods=/api/v1/namespaces/$POD_NAMESPACE/pods
reported=

# Logs a message unless it is the same as the last.
report() {
    [ "$1" = "$reported" ] || echo "$(date -u +%FT%TZ) $1"
    reported=$1
}

# The pod's status can lag by a minute if its node is lost, so the broker is also asked. Like the kubelet, this trusts any certificate.
responds_ready() {
    address=$(field status.podIP "$1")
    case $address in *:*) address="[$address]" ;; esac
    port=$(field metadata.annotations.milena.org/web-port "$1")
    scheme=$(field metadata.annotations.milena.org/web-scheme "$1")
    curl --silent --fail --insecure --max-time 5 --noproxy '*' --output /dev/null "$scheme://$address:$port/milena/health/ready"
}

state_of() {
    if [ -n "$(field metadata.deletionTimestamp "$1")" ]; then
        echo stopping
    elif [ "$(field "$(item status.containerStatuses name=milena "$1").started" "$1")" != true ]; then
        echo not-started
    elif [ "$(field "$(item status.conditions type=Ready "$1").status" "$1")" != True ]; then
        echo not-ready
    elif ! responds_ready "$1"; then
        echo not-responding
    else
        echo ready
    fi
}

# Sets down (names and states), down_count, and the outdated pods with the highest ids: last_ready, last_unready and last_unstarted.
# Sets unproven if the new revision may be the reason why a broker is down.
inspect_pods() {
    down='' down_count=0 unproven=false updated_unready=false last_ready='' last_unready='' last_unstarted=''
    for id in $(seq 0 $((replicas - 1))); do
        state=missing
        if pod=$(api "$pods/$STATEFUL_SET-$id" 2> /dev/null); then
            state=$(state_of "$pod")
        fi
        if [ "$state" != ready ]; then
            down="${down:+$down, }$STATEFUL_SET-$id ($state)"
            down_count=$((down_count + 1))
        fi
        age=outdated
        [ "$(field metadata.labels.controller-revision-hash "$pod")" != "$revision" ] || age=updated
        case $age/$state in
            */missing | */stopping | updated/not-started) unproven=true ;;
            updated/not-ready) updated_unready=true ;;
            outdated/not-started) last_unstarted=$pod ;;
            outdated/not-ready) last_unready=$pod ;;
            outdated/ready) last_ready=$pod ;;
        esac
    done
    # If no broker is ready, an updated one may be waiting for the others.
    if $updated_unready && [ $down_count != "$replicas" ]; then
        unproven=true
    fi
}

# replace evict|delete POD. An eviction obeys the disruption budget, which a drain of a node uses too. Neither acts if the pod has changed.
replace() {
    name=$(field metadata.name "$2")
    options=$(printf '{"preconditions": {"uid": "%s", "resourceVersion": "%s"}}' "$(field metadata.uid "$2")" \
        "$(field metadata.resourceVersion "$2")")
    if [ "$1" = evict ]; then
        set -- "$pods/$name/eviction" --data \
            "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$name\"}, \"deleteOptions\": $options}"
    else
        set -- "$pods/$name" --request DELETE --data "$options"
    fi
    if response=$(api "$@" 2> /dev/null); then
        report "Revision $revision: replacing $name."
    else
        report "Revision $revision: $name cannot be replaced now. $(field message "$response")"
    fi
}

step() {
    if ! brokers=$(api "/apis/apps/v1/namespaces/$POD_NAMESPACE/statefulsets/$STATEFUL_SET" 2>&1); then
        report "No broker is updated, because the StatefulSet $STATEFUL_SET cannot be read: $brokers"
        return
    fi
    [ "$(field status.observedGeneration "$brokers")" = "$(field metadata.generation "$brokers")" ] || return 0
    revision=$(field status.updateRevision "$brokers")
    replicas=$(field spec.replicas "$brokers")
    updated=$(field status.updatedReplicas "$brokers")
    available=$(field status.availableReplicas "$brokers")
    if [ "${updated:-0}" = "$replicas" ]; then
        report "Revision $revision: all $replicas pods have it."
        return
    fi
    inspect_pods
    if [ -n "$last_unstarted" ] && ! $unproven; then
        # It serves nothing. This is how a corrected revision reaches brokers that all fail to start, which the budget would forbid.
        replace delete "$last_unstarted"
    elif [ -n "$last_unready" ] && [ $down_count = 1 ]; then
        replace evict "$last_unready"
    elif [ $down_count != 0 ]; then
        report "Revision $revision: waiting for $down."
    elif [ -n "$last_ready" ] && [ "${available:-0}" -ge "$replicas" ]; then
        replace evict "$last_ready"
    fi
}

trap 'exit 0' TERM
while true; do
    step
    sleep 2
done
