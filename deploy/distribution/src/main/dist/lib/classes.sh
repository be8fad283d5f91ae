# Part of bin/milena: the archive for class data sharing, from which the JVM maps classes instead of parsing and verifying them.
# shellcheck shell=sh

# Sets archive. The JVM accepts one only from the same Java build and the same path of the installation.
locate_class_archive() {
    archive=$home/lib/classes-$({ echo "$home"; "$java" -fullversion 2>&1 | grep 'full version'; } | cksum | cut -d ' ' -f 1).jsa
}

# Sets sharing to the option that uses the archive, or to nothing.
choose_class_archive() {
    sharing=
    case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
        *-Xshare:* | *-XX:SharedArchiveFile=* | *-XX:ArchiveClassesAtExit=* | *-XX:AOT*) return ;;
    esac
    locate_class_archive
    if [ -r "$archive" ]; then
        sharing=-XX:SharedArchiveFile=$archive
    elif ls "$home"/lib/classes-*.jsa > /dev/null 2>&1; then
        warn "Java or the installation's path has changed, so this start is slower. Run bin/milena optimize again."
    fi
}

# The server that records the classes gets none of the caller's variables, so it cannot reach the caller's data or join a cluster.
recording_server() {
    env -i PATH="$PATH" LANG="$LANG" JAVA_HOME="${JAVA_HOME:-}" JAVA_OPTS='-Xmx1g -XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit=classes.jsa' \
        MILENA_BASE="$scratch" MILENA_TIMEOUT="$timeout" MILENA_SERVICES=none MILENA_LISTENERS=PLAINTEXT://127.0.0.1:0 \
        sh "$home/bin/milena" "$@" > /dev/null
}

# A real server never records: that fails with some agents and JVM options, and would delay its shutdown.
optimize() {
    find_java
    [ -w "$home/lib" ] || fail "$home/lib is not writable. Run this command as the owner of the installation."
    "$java" ${compact_headers:+"$compact_headers"} -Xshare:on -version > /dev/null 2>&1 ||
        fail "$java has no archive of its own classes. Run java ${compact_headers:+$compact_headers }-Xshare:dump as its owner first."
    locate_class_archive
    scratch=$(mktemp -d)
    trap 'recording_server stop; rm -rf "$scratch" "$archive.$$"' EXIT
    trap 'exit 1' HUP INT TERM
    echo "Starting a temporary server to record its classes."
    recording_server start -Djboss.http.port=0 -Djboss.management.http.port=0
    recording_server stop
    [ -s "$scratch/classes.jsa" ] || fail "Java has written no archive: $(tail -n 3 "$scratch/wildfly/log/console.log")"
    # Running servers have mapped the old file, so it is replaced and never overwritten.
    cp "$scratch/classes.jsa" "$archive.$$"
    chmod 444 "$archive.$$"
    sync "$archive.$$"
    rm -f "$home"/lib/classes-*.jsa
    mv "$archive.$$" "$archive"
    printf 'Servers that use this Java now start with %s.\n' "$archive"
}
