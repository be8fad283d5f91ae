# shellcheck shell=sh
# Sets the configs that differ between the brokers and that the downward API cannot give, and runs the image's entry script.
set -eu

if [ -n "${ZONE_SOURCE:-}" ]; then
    MILENA_BROKER_RACK=$(cat /tmp/zone)
    export MILENA_BROKER_RACK
fi
if [ -n "${EXTERNAL_ADDRESS:-}" ]; then
    host=$(echo "${EXTERNAL_ADDRESS%:*}" | sed "s/{id}/$MILENA_NODE_ID/g")
    port=${EXTERNAL_ADDRESS##*:}
    [ "$EXTERNAL_TYPE" != NodePort ] || port=$((port + MILENA_NODE_ID))
    export MILENA_ADVERTISED_LISTENERS="$MILENA_ADVERTISED_LISTENERS,EXTERNAL://$host:$port"
fi
exec /usr/local/bin/entrypoint.sh
