# Part of bin/milena: stops the server's process.
# shellcheck shell=sh

# Sets stop_mode and accepted.
read_stop_options() {
    stop_mode=warn accepted=
    while [ $# -gt 0 ]; do
        case $1 in
            --help | -h) usage; exit ;;
            --wait) stop_mode='wait' ;;
            --accept=?*) accepted=$accepted,${1#*=} ;;
            --accept)
                [ $# -gt 1 ] || { warn "--accept needs topics, separated by commas."; exit 2; }
                accepted=$accepted,$2
                shift ;;
            *) warn "stop takes only --wait and --accept TOPIC,... MILENA_BASE selects the server."; exit 2 ;;
        esac
        shift
    done
}

terminate() {
    kill "$pid" || ! is_server || fail "Process $pid cannot be stopped. Run this command as the user who started it."
    waited=0
    while is_server; do
        [ $waited -lt "$timeout" ] || fail "Process $pid is still shutting down after $timeout seconds. Wait, or end it with kill -9 $pid."
        sleep 1
        waited=$((waited + 1))
    done
    is_running || rm -f "$base/milena.pid"
}

serves_nothing() {
    ! is_running || [ -e "$base/deployments/milena.ear.failed" ] || [ -e "$base/deployments/milena.ear.undeployed" ]
}

# A broker that is starting may already be in an ISR, but cannot be asked yet.
await_start() {
    if [ -s "$server/tmp/console-url" ] || serves_nothing || has_booted; then
        return
    fi
    echo "Waiting until the broker has started."
    until serves_nothing || has_booted; do sleep 1; done
    note_console_url
}

# Warns of what a stop would interrupt, or waits until it would not.
check_stop() {
    [ "$stop_mode" = warn ] || await_start
    if serves_nothing; then
        return
    elif [ ! -s "$server/tmp/console-url" ]; then
        [ "$stop_mode" = warn ] || fail "This broker runs an earlier release, and cannot tell whether it can be stopped. Stop it without --wait."
        return
    fi
    set -- "$(cat "$server/tmp/console-url")" "$accepted" "$stop_mode" "$pid"
    (find_java && exec "$java" -XX:TieredStopAtLevel=1 -cp "$home/lib/milena-secure.jar" org.milena.setup.StopCheckCommand "$@") \
        || [ "$stop_mode" = warn ] || exit 1
}

stop_server() {
    if is_running; then
        check_stop
        ! is_running || terminate
        await_recorder
        echo "Milena has stopped."
    else
        printf 'Milena is not running in %s.\n' "$base"
    fi
}
