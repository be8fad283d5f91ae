# Part of bin/milena: the bundles from which the brokers of a cluster start.
# shellcheck shell=sh

# Needs no base.
write_bundles() {
    base=
    find_java
    exec "$java" -XX:TieredStopAtLevel=1 -cp "$home/lib/milena-secure.jar" org.milena.setup.ClusterCommand "$home" "$@"
}

choose_bundle() {
    if [ -z "$1" ] || [ -n "$bundle" ]; then
        warn "--bundle needs one file, which bin/milena cluster has written for this broker."
        exit 2
    fi
    if [ ! -r "$1" ] || [ -d "$1" ]; then
        fail "The bundle $1 is not a file that this user can read."
    fi
    bundle=$1
}

# Call it in a subshell, before read_variables: the bundle changes server.env.
apply_bundle() {
    # The start repeats the warnings about server.env.
    command=init
    given_offset=${MILENA_PORT_OFFSET:-} given_address=${MILENA_WEB_ADDRESS:-}
    read_variables
    find_java
    state=running
    if ! is_running; then
        state=stopped
        claim_base
    fi
    exec env ${given_offset:+"MILENA_PORT_OFFSET=$given_offset"} ${given_address:+"MILENA_WEB_ADDRESS=$given_address"} \
        "$java" -XX:TieredStopAtLevel=1 -cp "$home/lib/milena-secure.jar" org.milena.setup.BundleCommand "$base" "$bundle" $state
}
