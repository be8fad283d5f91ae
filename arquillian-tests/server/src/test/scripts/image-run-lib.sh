# Part of the script image: runs containers, each in a network namespace of its own on a bridge that leads nowhere else.
# shellcheck shell=bash disable=SC2154 # server-lib.sh and image-build-lib.sh set the other variables
declare -A jobs_by_host=() logs=()
starts=0
hosts=(database broker-1 broker-2 worker)
rm -rf "$store/logs"
mkdir "$store/logs"

in_network() {
    nsenter --net="/run/netns/$1" "${@:2}"
}

client() {
    in_network clients "$@"
}

# Every name has an address of each family, whichever of them the host has. The mounts exist only in this script's mount namespace.
create_network() {
    local index
    mkdir -p /run/netns
    mount -t tmpfs netns /run/netns
    ip netns add clients
    client ip link set lo up
    client ip link add bridge up type bridge
    client ip address add 192.0.2.100/24 dev bridge
    client ip address add 2001:db8::100/64 dev bridge nodad
    cp /etc/hosts "$work/hosts"
    for index in "${!hosts[@]}"; do
        printf '%s\n' "192.0.2.1$index ${hosts[index]}" "2001:db8::1$index ${hosts[index]}" >> "$work/hosts"
    done
    chmod 644 "$work/hosts"
    mount --bind "$work/hosts" /etc/hosts
}

# address_of HOST ipv4|ipv6
address_of() {
    local prefix=192.0.2.
    [ "$2" = ipv4 ] || prefix=2001:db8::
    awk -v host="$1" -v prefix=$prefix '$2 == host && index($1, prefix) == 1 { print $1 }' "$work/hosts"
}

# add_host HOST ipv4|ipv6|dual-stack: replaces an earlier host of that name, and its volume.
add_host() {
    if [ -e "/run/netns/$1" ]; then
        client ip link delete "$1"
        ip netns delete "$1"
    fi
    ip netns add "$1"
    client ip link add "$1" up master bridge type veth peer name eth0 netns "$1"
    client ip neighbour flush dev bridge
    [ "$2" != ipv4 ] || in_network "$1" sh -c 'echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6'
    [ "$2" = ipv6 ] || in_network "$1" ip address add "$(address_of "$1" ipv4)/24" dev eth0
    [ "$2" = ipv4 ] || in_network "$1" ip address add "$(address_of "$1" ipv6)/64" dev eth0 nodad
    in_network "$1" ip link set lo up
    in_network "$1" ip link set eth0 up
    rm -rf "${work:?}/$1"
    mkdir "$work/$1"
}

# Directs wait_for and fail to the container of a host.
watch() {
    job=${jobs_by_host[$1]} log=${logs[$1]}
}

# start HOST [OPTION OF BUILDAH RUN...]: a new container with a read-only root, an empty /tmp, no capabilities, and the host's volume.
start() {
    local host=$1 container root entrypoint pid
    container=$("${buildah[@]}" from --pull-never "${limits[@]}" --cap-drop all localhost/milena)
    root=$("${buildah[@]}" mount "$container")
    entrypoint=$("${buildah[@]}" inspect --format '{{index .OCIv1.Config.Entrypoint 0}}' "$container")
    # As a container engine does, a new volume takes the owner and the mode of the image's directory.
    [ -e "$work/$host/volume" ] || cp -a "$root/var/lib/milena" "$work/$host/volume"
    # Otherwise, buildah may mount an anonymous volume instead of the host's.
    "${buildah[@]}" config --volume /var/lib/milena- "$container"
    rm -rf "$work/$host/tmp"
    mkdir -m 1777 "$work/$host/tmp"
    mkfifo -m 644 "$work/$host/tmp/go"
    logs[$host]=$store/logs/$step-$((++starts))-$host.log
    echo "start wildfly image" >> "${MILENA_TEST_STARTS:-/dev/null}"
    # shellcheck disable=SC2016 # for the container's shell
    nsenter --net="/run/netns/$host" "${buildah[@]}" run --hostname "$host" --no-hosts --volume "$work/hosts:/etc/hosts:ro" \
        --volume "$work/$host/volume:/var/lib/milena" --volume "$work/$host/tmp:/tmp" "${@:2}" \
        "$container" sh -c 'echo $$ > /tmp/pid && cat /tmp/go && exec "$0"' "$entrypoint" < /dev/null > "${logs[$host]}" 2>&1 &
    jobs_by_host[$host]=$!
    watch "$host"
    # buildah has no option for a read-only root, so the container waits until its own mount has become one.
    wait_for 600 "the container of $host" test -s "$work/$host/tmp/pid"
    pid=$(cat "$work/$host/tmp/pid")
    nsenter --target "$pid" --mount mount -o remount,bind,ro "$(readlink "/proc/$pid/root")"
    : > "$work/$host/tmp/go"
}

has_ended() {
    ! kill -0 "$job" 2> /dev/null
}

# await_exit HOST: sets status.
await_exit() {
    local deadline=$((SECONDS + 600))
    watch "$1"
    until has_ended; do
        [ $SECONDS -lt $deadline ] || fail "$1 has not exited"
        sleep 1
    done
    # shellcheck disable=SC2034 # for the caller
    wait "$job" && status=0 || status=$?
    unset "jobs_by_host[$1]"
    job=
}

# As a container engine, which signals only the entry script.
terminate() {
    kill -TERM "$(cat "$work/$1/tmp/pid")"
    await_exit "$1"
}

# The processes of a host whose command line matches.
processes_of() {
    local pid
    for pid in $(ip netns pids "$1"); do
        ! grep -qsa -- "$2" "/proc/$pid/cmdline" || echo "$pid"
    done
}

remove_containers() {
    local network
    for network in "${hosts[@]}"; do
        [ ! -e "/run/netns/$network" ] || ip netns pids "$network" | xargs -r kill -KILL 2> /dev/null || true
    done
    wait
    job=
    "${buildah[@]}" rm --all > /dev/null
}
