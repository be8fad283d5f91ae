#!/bin/sh
# Starts WildFly with Milena in a container. Arguments go to standalone.sh, and override the system properties that are set here.
# With restore, promote or backup as the first argument, it runs that command instead of the server.
# docs/operate/containers.md describes the variables.
set -euf

# Process 1 ignores a signal for which it has no handler.
trap 'exit 143' TERM INT

# These variables are no configs, so the broker would warn of them.
broker=${MILENA_BROKER:-true} services=${MILENA_SERVICES:-} tls_dir=${MILENA_WEB_TLS_DIR:-}
applications=${MILENA_APPLICATIONS:-true} timeout=${MILENA_TIMEOUT:-600}
unset MILENA_BROKER MILENA_SERVICES MILENA_WEB_TLS_DIR MILENA_APPLICATIONS MILENA_TIMEOUT

# In seconds, for WildFly's own limits of a start. This script ends a start that makes no progress. WildFly overflows at 24 days.
wildfly_timeout=1000000

base=/tmp/wildfly
deployments=$base/deployments
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
options="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_OPTS:-} $*"

fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

# WildFly writes to its base directory. A fresh copy for each start keeps the image read-only. The log goes to the console only.
create_base() {
    rm -rf "$base"
    cp -R "$JBOSS_HOME/standalone" "$base"
    sed -i -e '/<handler name="FILE"\/>/d' -e "/deployment-timeout=/!s/<deployment-scanner /&deployment-timeout=\"$wildfly_timeout\" /" \
        "$base/configuration/standalone.xml"
}

# JDBC drivers stay, because a data source in standalone.xml fails without its driver.
select_applications() {
    case $applications in
        true) return ;;
        false) ;;
        *) fail "MILENA_APPLICATIONS is \"$applications\", but must be true or false." ;;
    esac
    own_deployments ! -name milena.ear ! -exec grep -qsF META-INF/services/java.sql.Driver {} \; -exec rm -rf {} +
    own_deployments ! -name milena.ear ! -name '*.jar' -exec rm -rf {} +
    sed -i '/<deployments>/,/<\/deployments>/d' "$base/configuration/standalone.xml"
}

# own_deployments [FIND_ARGUMENT...]
own_deployments() {
    find "$deployments/" -mindepth 1 -maxdepth 1 ! -name README.txt ! -name milena-connect.war ! -name milena-sql.war "$@"
}

add_resource_adapters() {
    # A derived image may bring its own connector, packed or not, which then replaces the distribution's.
    if [ -z "$(find "$deployments/" -maxdepth 1 -name 'milena-connector*.rar')" ] \
        && ! grep -q '<deployment name="milena-connector' "$base/configuration/standalone.xml"; then
        cp /opt/milena/archives/milena-connector.rar "$deployments"
    fi

    # It may also bring its own JMS provider, or a standalone.xml without one.
    if grep -qF milena-jms.rar "$base/configuration/standalone.xml" && [ ! -e "$deployments/milena-jms.rar" ] \
        && ! grep -qF '<deployment name="milena-jms.rar"' "$base/configuration/standalone.xml"; then
        cp /opt/milena/archives/milena-jms.rar "$deployments"
    fi
}

has_own_applications() {
    [ "$applications" = true ] && { [ -n "$(own_deployments)" ] || grep -q '<deployment ' "$base/configuration/standalone.xml"; }
}

# Connect and SQL use no resource adapter. Without a broker, an adapter would only fail each scan for XA branches.
remove_jms_provider() {
    sed -i -e '/<resource-adapter id="milena-jms/,/<\/resource-adapter>/d' -e 's|<lookup name="java:/JmsXA"[^>]*>||' \
        -e 's| jms-connection-factory="java:jboss/DefaultJMSConnectionFactory"||' "$base/configuration/standalone.xml"
    sed -i -z 's|<resource-adapters>\s*</resource-adapters>||' "$base/configuration/standalone.xml"
}

select_services() {
    if [ -e "$MILENA_DATA_DIR/rehearsal" ]; then
        echo "Connect and SQL do not start, because $MILENA_DATA_DIR/rehearsal marks this broker as the rehearsal of a restore." >&2
        services=none
    fi
    [ -n "$services" ] || return 0
    [ "$services" != none ] || services=
    for service in $services; do
        case $service in
            connect | sql) ;;
            *) fail "MILENA_SERVICES is \"$services\", but must be connect, sql, both with a space between them, or none." ;;
        esac
        [ -e "$deployments/milena-$service.war" ] \
            || fail "MILENA_SERVICES names $service, which this image lacks. Build the image with --build-arg SERVICES=\"$services\"."
    done
    for service in connect sql; do
        case $services in
            *$service*) ;;
            *) rm -rf "$deployments/milena-$service.war" ;;
        esac
    done
}

# Sets required: the archives without which this server is of no use. A broker keeps serving if a service beside it fails.
select_broker() {
    case $broker in
        true) required=milena.ear ;;
        false)
            rm -rf "$deployments/milena.ear"
            JAVA_OPTS="-Dorg.milena.service.withoutBroker=true ${JAVA_OPTS:-}"
            required=$(find "$deployments/" -maxdepth 1 \( -name milena-connect.war -o -name milena-sql.war \) -exec basename {} \;)
            [ -n "$required" ] || fail "MILENA_BROKER is false and no service is selected, so nothing would run." \
                "Check MILENA_SERVICES, and build the image with --build-arg SERVICES=\"connect sql\"." ;;
        *) fail "MILENA_BROKER is \"$broker\", but must be true or false." ;;
    esac
}

# Without IPv6, WildFly must be told to use IPv4 sockets. Without an IPv4 route, the JVM must not prefer a name's IPv4 address.
network_options() {
    if ! grep -qs . /proc/net/if_inet6; then
        echo -Djava.net.preferIPv4Stack=true
    elif ! grep -qsv '^Iface' /proc/net/route && grep -qv ' lo$' /proc/net/if_inet6; then
        echo -Djava.net.preferIPv6Addresses=system
    fi
}

# A short-lived JVM, without the agents and the heap that are meant for the server.
tool() {
    env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS JAVA_OPTS="$options" "$java" -Xmx64m -XX:TieredStopAtLevel=1 "$@"
}

# https configure|renew
https() {
    tool -cp /opt/milena/lib/milena-secure.jar org.milena.setup.ContainerHttpsCommand "$1" "$tls_dir" "$base/configuration"
}

certificate_checksum() {
    cat "$tls_dir/tls.crt" "$tls_dir/tls.key" 2> /dev/null | sha256sum
}

# number_option SYSTEM_PROPERTY DEFAULT
number_option() {
    number=$(printf '%s' "$options" | tr '\n' ' ' | sed -n "s/.*-D$1=\([0-9]*\).*/\1/p")
    echo "${number:-$2}"
}

reload_keystore() {
    port=$(($(number_option jboss.management.http.port 9990) + $(number_option jboss.socket.binding.port-offset 0)))
    tool -Duser.home="$base/tmp" -Djboss.cli.config="$JBOSS_HOME/bin/jboss-cli.xml" \
        -jar "$JBOSS_HOME/jboss-modules.jar" -mp "$JBOSS_HOME/modules" org.jboss.as.cli --connect --controller="127.0.0.1:$port" --timeout=60000 \
        --commands=/subsystem=elytron/key-store=milena:load,/subsystem=elytron/key-manager=milena:init > "$base/tmp/reload.log" 2>&1
}

# A mounted secret changes in place when its certificate is renewed. Unusable files are reported once, and a failed reload is retried.
watch_certificate() {
    while sleep 10 && is_running; do
        checksum=$(certificate_checksum)
        [ "$checksum" != "$known_checksum" ] || continue
        if ! https renew; then
            echo "HTTPS keeps its previous certificate." >&2
        elif reload_keystore; then
            echo "HTTPS now uses the renewed certificate in $tls_dir."
        else
            echo "WildFly has not loaded the renewed certificate, which is tried again: $(tail -n 5 "$base/tmp/reload.log")" >&2
            continue
        fi
        known_checksum=$checksum
    done
}

is_running() {
    kill -0 "$server" 2> /dev/null
}

# WildFly keeps running after a failed deployment, and waits for a stuck one. Exit instead, so that the container is restarted.
await_deployment() {
    waited=0 reported=
    while is_running && [ ! -e "$deployments/$1.deployed" ]; do
        if [ -e "$deployments/$1.failed" ]; then
            kill "$server"
            wait "$server" || true
            [ "$1" != milena.ear ] || fail 'Stopping, because Milena failed to deploy. Look for "Milena does not start" above.'
            fail "Stopping, because $1 failed to deploy. Look for the first ERROR above."
        fi
        progress=$(cat "$base/start-progress" 2> /dev/null || true)
        if [ "$progress" != "$reported" ]; then
            waited=0 reported=$progress
        elif [ $waited -ge "$timeout" ]; then
            kill "$server"
            fail "Stopping, because the start has made no progress for $timeout seconds. Raise MILENA_TIMEOUT if it needs longer."
        fi
        sleep 1 || true
        waited=$((waited + 1))
    done
}

# run_recovery COMMAND [ARGUMENT...]: gets the server's system properties and maximum heap, but not its agents and JMX ports.
run_recovery() {
    jars=/tmp/milena-ear-$(cksum < "$JBOSS_HOME/standalone/deployments/milena.ear" | tr ' ' -)
    [ -e "$jars/complete" ] \
        || tool -cp /opt/milena/lib/milena-secure.jar org.milena.setup.UnpackCommand "$JBOSS_HOME/standalone/deployments/milena.ear" "$jars"
    inherited=$(network_options)
    for option in ${JAVA_OPTS:-}; do
        case $option in
            -Dcom.sun.management*) ;;
            -D* | -Xmx*) inherited="$inherited $option" ;;
        esac
    done
    # shellcheck disable=SC2086 # a list of options
    exec "$java" -Xms32m -Xmx512m -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1 \
        -Djboss.server.base.dir="$JBOSS_HOME/standalone" $inherited -cp "$jars/*" org.milena.broker.ejb.RecoveryTool "$@"
}

case ${1:-} in
    restore | promote | backup) run_recovery "$@" ;;
esac

case $timeout in
    *[!0-9]*) fail "MILENA_TIMEOUT is \"$timeout\", but must be a number of seconds." ;;
esac
create_base
select_applications
select_services
select_broker
if [ "$broker" = true ] || has_own_applications; then
    add_resource_adapters
else
    remove_jms_provider
fi
if [ -n "$tls_dir" ]; then
    known_checksum=$(certificate_checksum)
    https configure
fi

# AlwaysActAsServerClassMachine  makes G1 the default also in a small container. Unlike UseG1GC, it does not conflict with another collector
# inetaddr.ttl                   a broker that restarts may get a new address
JAVA_OPTS="-XX:+AlwaysActAsServerClassMachine -XX:+ExitOnOutOfMemoryError $(network_options) -Dorg.jboss.logmanager.nocolor=true \
-Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1 ${JAVA_OPTS:-}"
export JAVA_OPTS

# Without this, standalone.sh does not forward SIGTERM to the JVM.
export LAUNCH_JBOSS_IN_BACKGROUND=1

# -b                   all addresses, also those of IPv6
# data.dir             keeps the transaction manager's log on the volume, but not WildFly's copy of the EAR (content.dir)
# tx.node.id           must differ between the servers of a cluster, and stay the same across restarts
# expressions.enabled  takes values literally: a password may contain $$ or ${
"$JBOSS_HOME/bin/standalone.sh" -b 0.0.0.0 \
    -Djboss.server.base.dir="$base" \
    -Djboss.server.data.dir="$MILENA_DATA_DIR/wildfly" \
    -Djboss.server.content.dir="$base/content" \
    -Djboss.tx.node.id="milena-${MILENA_NODE_ID:-1}" \
    -Djboss.as.management.blocking.timeout=$wildfly_timeout \
    -Dorg.milena.start.progress="$base/start-progress" \
    -Dorg.milena.start.timeout="$timeout" \
    -Dmp.config.property.expressions.enabled=false \
    "$@" &
server=$!
trap 'kill "$server"' TERM INT

for archive in $required; do
    await_deployment "$archive"
done
if [ -n "$tls_dir" ]; then
    watch_certificate &
fi

# A signal interrupts wait, so wait again until the server has shut down.
until wait "$server"; do
    status=$?
    is_running || exit "$status"
done

# standalone.sh reports success also for a JVM that was killed. Only a shutdown removes the marker.
[ ! -e "$base/tmp/startup-marker" ] || fail "The server's JVM was killed. If the kernel did that, raise the container's memory limit."
