# shellcheck shell=sh
# Replaces the outdated pods of the StatefulSet $STATEFUL_SET, and stops a running broker only if Milena says that this is safe.
# This pod counts in the brokers' disruption budget, and is ready only while $permit exists. So drains of nodes wait for the same answer.
# It keeps no state, so it can be restarted at any time. See docs/decisions/0094-rollouts-evict-brokers.md.
pods=/api/v1/namespaces/$POD_NAMESPACE/pods
permit=/tmp/brokers-can-stop
reported=

# Logs a message unless it is the same as the last.
report() {
    [ "$1" = "$reported" ] || echo "$(date -u +%FT%TZ) $1"
    reported=$1
}

# health POD PATH [CURL_ARGUMENT...]. Like the kubelet, this trusts any certificate.
health() {
    address=$(field status.podIP "$1")
    case $address in *:*) address="[$address]" ;; esac
    port=$(field metadata.annotations.milena.org/web-port "$1")
    scheme=$(field metadata.annotations.milena.org/web-scheme "$1")
    path=$2
    shift 2
    curl --silent --insecure --max-time 6 --noproxy '*' "$@" "$scheme://$address:$port/milena/health/$path"
}

# The pod's status can lag by a minute if its node is lost, so the broker is also asked.
responds_ready() {
    health "$1" ready --fail --output /dev/null
}

# Prints why the broker with this id must not be stopped now, or nothing. Any ready broker can tell.
objection_to() {
    answer=$(health "$informant" "stoppable?broker=$1&accept=${ACCEPTED_TOPICS:-}" --header 'Accept: text/plain' --write-out '%{http_code}') || true
    case $answer in
        *200 | *400) ;; # A broker that is not registered has no partitions.
        *503) printf '%s' "${answer%503}" | tr '\n' ' ' | cut -c1-1000 | grep . || echo "The answer has no reason." ;;
        *404) objection_of_release_0_5 ;;
        *) echo "$(field metadata.name "$informant") does not say whether that is safe." ;;
    esac
}

objection_of_release_0_5() {
    if ! readiness=$(health "$informant" ready --fail) || printf '%s' "$readiness" | grep -q '"name":"metadata"[^}]*"warning"'; then
        echo "The metadata database may be unavailable."
    fi
}

# Sets objection, about the brokers that the disruption budget alone would let go.
ask_brokers() {
    objection=
    case $down_count/$down in
        0/*) candidates=$(seq 0 $((replicas - 1))) ;;
        1/*not-ready*) candidates=$unready_id ;;
        1/*not-responding* | [2-9]/* | [0-9][0-9]*) candidates='' objection="waiting for $down." ;;
        *) candidates= ;;
    esac
    for candidate in $candidates; do
        reason=$(objection_to "$candidate")
        if [ -n "$reason" ]; then
            objection="$STATEFUL_SET-$candidate cannot be stopped now. $reason"
            return
        fi
    done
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
# Sets informant, a ready pod, and unready_id. Sets unproven if the new revision may be the reason why a broker is down.
inspect_pods() {
    down='' down_count=0 unproven=false updated_unready=false last_ready='' last_unready='' last_unstarted='' informant='' unready_id=''
    for id in $(seq 0 $((replicas - 1))); do
        state=missing
        if pod=$(api "$pods/$STATEFUL_SET-$id" 2> /dev/null); then
            state=$(state_of "$pod")
        fi
        [ "$state" != not-ready ] || unready_id=$id
        if [ "$state" = ready ]; then
            informant=$pod
        else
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
        rm -f $permit
        return
    fi
    [ "$(field status.observedGeneration "$brokers")" = "$(field metadata.generation "$brokers")" ] || return 0
    revision=$(field status.updateRevision "$brokers")
    replicas=$(field spec.replicas "$brokers")
    updated=$(field status.updatedReplicas "$brokers")
    available=$(field status.availableReplicas "$brokers")
    inspect_pods
    ask_brokers
    if [ -z "$objection" ]; then touch $permit; else rm -f $permit; fi
    pause=2
    if [ "${updated:-0}" = "$replicas" ]; then
        report "Revision $revision: all $replicas pods have it.${objection:+ No node with a broker is drained: $objection}"
        pause=5
    elif [ -n "$last_unstarted" ] && ! $unproven; then
        # It serves nothing. This is how a corrected revision reaches brokers that all fail to start, which the budget would forbid.
        replace delete "$last_unstarted"
    elif [ -n "$objection" ]; then
        report "Revision $revision: $objection"
    elif [ -n "$last_unready" ] && [ $down_count = 1 ]; then
        replace evict "$last_unready"
    elif [ $down_count != 0 ]; then
        report "Revision $revision: waiting for $down."
    elif [ -n "$last_ready" ] && [ "${available:-0}" -ge "$replicas" ]; then
        replace evict "$last_ready"
    fi
}

trap 'exit 0' TERM
pause=2
while true; do
    step
    sleep $pause
done
