# Part of bin/milena: the command lines of WildFly and jboss-cli. WildFly's own scripts split paths at spaces and evaluate their arguments.
# shellcheck shell=sh

# In seconds, for WildFly's own limits of a start. The launcher ends a start that makes no progress. WildFly overflows at 24 days.
wildfly_timeout=1000000

find_java() {
    java=${JAVA_HOME:+$JAVA_HOME/bin/}java
    command -v "$java" > /dev/null || fail "$java was not found. Install Java 17 or newer, and put it on the PATH or set JAVA_HOME."
    version=$("$java" -fullversion 2>&1 | sed -n 's/.*version "\([0-9]*\).*/\1/p')
    [ "${version:-17}" -ge 17 ] || fail "$java is older than Java 17. Set JAVA_HOME to a newer one."
    compact_headers=
    [ "${version:-17}" -lt 25 ] || compact_headers=-XX:+UseCompactObjectHeaders
    # Without a locale, Java cannot open a path that is not ASCII.
    export LANG="${LANG:-C.UTF-8}"
    export JBOSS_HOME="$home/wildfly" JBOSS_MODULEPATH="$base/modules:$home/wildfly/modules"
}

# The --add-opens and --add-exports that this WildFly needs.
module_options() {
    JAVA=$java GREP=grep DIRNAME=$JBOSS_HOME/bin sh -c '. "$DIRNAME/common.sh"; setDefaultModularJvmOptions; echo "$DEFAULT_MODULAR_JVM_OPTIONS"'
}

file_url() {
    printf 'file:%s\n' "$1" | sed 's/%/%25/g; s/#/%23/g; s/?/%3F/g'
}

# Sets only_ipv4.
choose_ip_stack() {
    case $web_address in
        *:*) only_ipv4=false ;;
        *) only_ipv4=true ;;
    esac
}

# Prints what a JVM says to these options. The server's agents and heap stay out of it.
probe_java() {
    (unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS && exec "$java" "$@" -version 2>&1)
}

# Sets trimming to the option that returns freed native memory to the system, such as the compiler's after a start. It needs glibc and Java 17.0.9.
choose_trimming() {
    trimming=-XX:TrimNativeHeapInterval=30000
    probe_java -XX:+UnlockExperimentalVMOptions $trimming -Xlog:trimnative | grep -q 'trim enabled' || trimming=
}

# Replaces the calling subshell with the server's JVM. JAVA_OPTS and the arguments override the options before them.
#
# cds=off                Java 25 logs errors for an archive that it does use, if there is an --add-opens
# logging.configuration  applies until standalone.xml is read. The base's copy has absolute paths, which are wrong after a move
# inetaddr.ttl           a broker that restarts may get a new address
# expressions.enabled    takes values literally: a password may contain $$ or ${
exec_wildfly() {
    set -f
    collector=-XX:+UseG1GC
    case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
        *-XX:+UseSerialGC* | *-XX:+UseParallelGC* | *-XX:+UseZGC* | *-XX:+UseShenandoahGC*) collector= ;;
    esac
    choose_ip_stack
    choose_trimming
    export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-1}"
    cd "$base" || exit
    # shellcheck disable=SC2086 # lists of options
    exec $detach "$java" $modular $collector $compact_headers "@$home/lib/jvm.options" $trimming ${sharing:+"$sharing" -Xlog:cds=off} \
        -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile="$home/lib/compiler-directives.json" \
        -Djava.awt.headless=true -Djava.net.preferIPv4Stack=$only_ipv4 -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1 \
        '-Djdk.serialFilter=maxbytes=10485760;maxdepth=128;maxarray=100000;maxrefs=300000' \
        -Dorg.jboss.boot.log.file="$server/log/server.log" \
        -Dlogging.configuration="$(file_url "$JBOSS_HOME/standalone/configuration/logging.properties")" \
        -Dorg.jboss.logmanager.nocolor=true -Dlauncher.console.level="$console_level" \
        -Djboss.home.dir="$JBOSS_HOME" -Djboss.server.base.dir="$server" -Dmilena.data.dir="$base" \
        -Djboss.bind.address="$web_address" -Djboss.socket.binding.port-offset="$port_offset" -Djboss.tx.node.id="$tx_node_id" \
        -Dorg.milena.start.progress="$server/tmp/start-progress" -Dorg.milena.start.timeout="$timeout" \
        -Djboss.as.management.blocking.timeout=$wildfly_timeout -Dmp.config.property.expressions.enabled=false \
        ${JAVA_OPTS:--Xms128m -Xmx1g} \
        -jar "$JBOSS_HOME/jboss-modules.jar" -mp "$JBOSS_MODULEPATH" org.jboss.as.standalone "$@"
}

# "module add" writes to JBOSS_HOME/modules, so jboss-cli gets a home whose modules are those of the base.
jboss_cli() {
    cli_home=$server/tmp/cli-home
    mkdir -p "$cli_home"
    ln -sf "$JBOSS_HOME/bin" "$JBOSS_HOME/jboss-modules.jar" "$base/modules" "$cli_home"
    # shellcheck disable=SC2046 # a list of options
    env JBOSS_HOME="$cli_home" "$java" $(module_options) -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djboss.server.base.dir="$server" \
        -Dlogging.configuration="$(file_url "$JBOSS_HOME/bin/jboss-cli-logging.properties")" \
        -jar "$JBOSS_HOME/jboss-modules.jar" -mp "$JBOSS_MODULEPATH" org.jboss.as.cli "$@"
}

# configure_offline FILE [OPTION...]
configure_offline() {
    [ -r "${1:-}" ] || fail "cli --offline needs a readable file with jboss-cli commands."
    claim_base
    commands=$server/tmp/offline.cli
    trap 'rm -f "$commands"' EXIT
    (umask 077 && { echo embed-server; if [ -f "$1" ]; then read_text "$1"; else cat "$1"; fi; } > "$commands")
    shift
    jboss_cli --file="$commands" "$@"
}
