# Part of bin/milena: restore, promote and backup, which run a class of the EAR without the application server.
# shellcheck shell=sh

# Sets jars to a directory with the jars of the EAR that this base deploys. It is kept for the next command, until the EAR changes.
unpack_ear() {
    ear=$base/deployments/milena.ear
    if [ -L "$ear" ] || [ ! -f "$ear" ]; then ear=$home/archives/milena.ear; fi
    [ -f "$ear" ] || fail "$ear is missing. Unpack the distribution again."
    jars=$server/tmp/ear-$(cksum < "$ear" | tr ' ' -)
    [ ! -e "$jars/complete" ] || return 0
    for other in "$server"/tmp/ear-*; do
        [ "$other" = "$jars" ] || rm -rf "$other"
    done
    "$java" -XX:TieredStopAtLevel=1 -cp "$home/lib/milena-secure.jar" org.milena.setup.UnpackCommand "$ear" "$jars"
}

# Prints the server's system properties, which may be configs, and its maximum heap. Its agents and JMX ports belong to the server alone.
options_of_server() {
    for option in ${JAVA_OPTS:-}; do
        case $option in
            -Dcom.sun.management*) ;;
            -D* | -Xmx* | -XX:TieredStopAtLevel=*) printf '%s\n' "$option" ;;
        esac
    done
}

changes_log_directories() {
    case " $* " in
        *' --help '* | *' -h '*) false ;;
        ' restore '* | *' --without-bucket '*) true ;;
        *) false ;;
    esac
}

# run_recovery COMMAND [ARGUMENT...]
run_recovery() {
    find_java
    if [ "$1 ${2:-}" = 'backup release' ]; then # It is a client of the running cluster.
        shift 2
        exec "$java" -cp "$home/lib/milena-transactions.jar" org.milena.tools.release.ReleaseCommand "$@"
    fi
    require_data_in_base
    if changes_log_directories "$@"; then claim_base; else create_base; fi
    unpack_ear
    choose_ip_stack
    previous=
    for argument; do # The command runs in the base, but the operator means the current directory.
        shift
        case $previous:$argument in
            --export:/* | *:--export=/*) ;;
            --export:*) argument=$PWD/$argument ;;
            *:--export=*) argument=--export=$PWD/${argument#*=} ;;
        esac
        set -- "$@" "$argument"
        previous=$argument
    done
    set -f
    export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-1}"
    cd "$base" || exit
    # shellcheck disable=SC2046 # a list of options
    exec "$java" "@$home/lib/jvm.options" -Xms32m -Xmx512m -XX:+ExitOnOutOfMemoryError -Djava.net.preferIPv4Stack="$only_ipv4" \
        -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1 -Djboss.server.base.dir="$server" -Dmilena.data.dir="$base" \
        $(options_of_server) -cp "$jars/*" org.milena.broker.ejb.RecoveryTool "$@"
}
