# Part of bin/milena: the archive for class data sharing, from which the JVM maps classes instead of parsing and verifying them.
# shellcheck shell=sh

checksum() {
    cksum | cut -d ' ' -f 1
}

# Sets archive_name. An archive fits only one Java build, and one release at one path. The JVM also compares the time of its class path.
# The file's name continues with its checksum, because the JVM would execute damaged classes.
name_class_archive() {
    modified=$(date -r "$JBOSS_HOME/jboss-modules.jar" +%s 2> /dev/null) || true
    archive_name=classes-$({ echo "$home $modified"; cat "$home/VERSION"; "$java" -fullversion 2>&1 | grep 'full version'; } | checksum)
}

# Sets sharing to the option that uses an archive, or to nothing. Without an archive, it asks for one by creating the directory recording.
choose_class_archive() {
    sharing='' recording=$server/tmp/recording
    rm -rf "$recording" 2> /dev/null || true
    case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
        *-Xshare:* | *-XX:SharedArchiveFile=* | *-XX:ArchiveClassesAtExit=* | *-XX:AOT* | *-XX:+UseZGC*) return ;;
    esac
    name_class_archive
    for archive in "$home/lib/$archive_name"-*.jsa "$server/tmp/$archive_name"-*.jsa; do
        if [ -r "$archive" ] && [ "${archive##*-}" = "$(checksum < "$archive").jsa" ]; then
            sharing=-XX:SharedArchiveFile=$archive
            return
        fi
    done
    rm -f "$server"/tmp/classes-*.jsa
    mkdir "$recording" 2> /dev/null || true
}

# Takes the exit status of a JVM that has ended while it was starting. If the archive was the cause, it would end every start.
distrust_class_archive() {
    [ "$1" = 137 ] || [ "$1" = 143 ] || rm -f "$server"/tmp/classes-*.jsa
}

# The temporary server gets none of the caller's variables, so it cannot reach the caller's data or join a cluster.
exec_recorder() {
    exec env -i PATH="$PATH" LANG="$LANG" JAVA_HOME="${JAVA_HOME:-}" MILENA_BASE="$recording" MILENA_TIMEOUT="$timeout" MILENA_SERVICES=none \
        JAVA_OPTS='-Xmx512m -XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit=classes.jsa' MILENA_LISTENERS=SASL_PLAINTEXT://127.0.0.1:0 \
        nice -n 19 sh "$home/bin/milena" run -Djboss.http.port=0 -Djboss.management.http.port=0
}

end_recorder() {
    if [ -n "$recorder" ]; then
        base=$recording server=$recording/wildfly
        if is_running; then kill -9 "$pid"; else kill "$recorder"; fi 2> /dev/null || true
        wait "$recorder" || true
    fi
    rm -rf "$recording" "$archive.$$"
}

# record_classes ARCHIVE_PREFIX CONDITION...: gives up as soon as the condition fails.
# A real server never records: that fails with some agents and JVM options, and would delay its shutdown.
record_classes() {
    archive=$1 recorder='' has_served=false
    shift
    trap end_recorder EXIT
    trap 'exit 1' HUP INT TERM
    probe_java ${compact_headers:+"$compact_headers"} -Xshare:on > /dev/null ||
        fail "$java has no archive of its own classes. Run java ${compact_headers:+$compact_headers }-Xshare:dump as its owner first."
    echo "Starting a temporary server to record its classes."
    exec_recorder < /dev/null > "$recording/output" 2>&1 &
    recorder=$!
    while kill -0 "$recorder" 2> /dev/null; do
        "$@" || fail "The recording ends with the server."
        if ! $has_served && [ -e "$recording/deployments/milena.ear.deployed" ]; then
            has_served=true
            kill "$recorder"
        fi
        sleep 1
    done
    wait "$recorder" && has_ended_well=$has_served || has_ended_well=false
    recorder=
    { $has_ended_well && [ -s "$recording/classes.jsa" ]; } || fail "Java has written no archive: $(tail -n 3 "$recording/output")"
    # Running servers have mapped the old file, so it is replaced and never overwritten.
    mv "$recording/classes.jsa" "$archive.$$"
    chmod 444 "$archive.$$"
    sync "$archive.$$"
    finished=$archive-$(checksum < "$archive.$$").jsa
    rm -f "$(dirname "$archive")"/classes-*.jsa
    mv "$archive.$$" "$finished"
    printf 'Servers that use this Java now start with %s.\n' "$finished"
}

# The temporary server must take no memory or disk space that the real one needs.
has_room_to_record() {
    needed_kib=2097152
    if probe_java -XshowSettings:system | grep -q 'Memory Limit: [0-9]'; then
        warn "No classes are recorded under a memory limit. Run bin/milena optimize instead."
    elif [ -r /proc/meminfo ] && [ "$(awk '/^MemAvailable/ { print $2 }' /proc/meminfo)" -lt $needed_kib ]; then
        warn "No classes are recorded, because less than 2 GiB of memory are available."
    elif [ "$(df -Pk "$server/tmp" | awk 'NR == 2 { print $4 }')" -lt $needed_kib ]; then
        warn "No classes are recorded, because less than 2 GiB of the disk are free."
    else
        return 0
    fi
    return 1
}

# For the next start. It must not keep the base's lock, and the kernel should end it first if memory runs out.
record_classes_in_background() {
    [ -d "$recording" ] || return 0
    (
        exec 9>&-
        { echo 1000 > /proc/self/oom_score_adj; } 2> /dev/null || true
        has_room_to_record || { rmdir "$recording"; exit; }
        record_classes "$server/tmp/$archive_name" is_server
    ) < /dev/null > "$server/log/classes.log" 2>&1 &
}

# After the server has ended, nothing may go on writing to its base.
await_recorder() {
    waited=0
    while [ -e "$server/tmp/recording/output" ] && [ $waited -lt 10 ]; do
        sleep 1
        waited=$((waited + 1))
    done
}

optimize() {
    find_java
    [ -w "$home/lib" ] || fail "$home/lib is not writable. Run this command as the owner of the installation."
    name_class_archive
    recording=$(mktemp -d)
    record_classes "$home/lib/$archive_name" true
}
