#!/bin/bash
# recovery.sh [rate] [latency] [requests] [restore] [promotion]: the costs of recovery points; all five parts by default.
# docs/reference/performance.md has the method. Exits with 1 if a target is missed.
#
# ROUNDS (5), RATE (10000 records/s, for latency), IDLE_PARTITIONS (3000), RESTORE_MB (256, the smaller one), JVM_OPTIONS (of embedded brokers).
# BUCKET_DIR (/dev/shm) gets up to 10 GB for rate and latency, whose bucket must not share the brokers' disk.
# Needs a build with -Pdist, a PostgreSQL's programs, unzip, 15 GB of disk, and the ports of arquillian-tests/cluster/nodes.
set -euo pipefail
parts=("$@")
[ $# -gt 0 ] || parts=(rate latency requests restore promotion)
for part in "${parts[@]}"; do [[ $part =~ ^(rate|latency|requests|restore|promotion)$ ]] || { sed -n '2,7p' "$0" >&2; exit 2; }; done
cd "$(dirname "$0")/../.."
archives=(deploy/distribution/target/milena-*.tar.gz)
[ -f "${archives[0]}" ] || { echo "The distribution is missing. Run mvn -Pdist -DskipTests package." >&2; exit 1; }
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
read -ra options <<< "${JVM_OPTIONS:--Xms2g -Xmx2g -XX:+UseG1GC -XX:MaxGCPauseMillis=20}"
work=$(mktemp -d)
bucket=$(mktemp -d -p "${BUCKET_DIR:-/dev/shm}")
chmod 755 "$work" # PostgreSQL does not run as root
trap '[ ! -d "$work/database" ] || arquillian-tests/cluster/nodes database "$work" stop; rm -rf "$work" "$bucket"' EXIT

mkdir "$work/home"
tar -xzf "${archives[0]}" -C "$work/home" --strip-components 1
unzip -qj "$work/home/archives/milena.ear" 'lib/*' -d "$work/lib"
class_path="$work/classes:$work/lib/*:$(printf '%s/target/classes:' ejb-broker/{test-fixtures,in-memory} arquillian-tests/support)"
"${bin}javac" -nowarn -proc:none -d "$work/classes" -cp "$class_path" docs/benchmark/recovery/*.java
[[ ${parts[*]} != *promotion* ]] || arquillian-tests/cluster/nodes database "$work" start
"${bin}java" "${options[@]}" -Dbucket="$bucket" -cp "$class_path" Recovery "$work" "${parts[@]}"
