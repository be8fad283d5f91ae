# shellcheck shell=sh
# Writes the zone of the pod's node to /tmp/zone. A broker without its rack would get replicas in the wrong zones, so it must not start.
label=topology.kubernetes.io/zone

if [ "$ZONE_SOURCE" = node ]; then
    if ! node=$(api "/api/v1/nodes/$NODE_NAME"); then
        echo "The zone is unknown, because the node $NODE_NAME cannot be read. $(field message "$node")" >&2
        exit 1
    fi
    zone=$(field metadata.labels.$label "$node")
    remedy="Give the node $NODE_NAME the label $label."
else
    zone=$POD_ZONE
    remedy="Kubernetes has not copied the label $label from the node $NODE_NAME to this pod, as it does from 1.35 on. Set zones.source=node."
fi
if [ -z "$zone" ]; then
    echo "The zone is unknown. $remedy" >&2
    exit 1
fi
echo "$zone" > /tmp/zone
