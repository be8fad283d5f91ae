#!/bin/sh
# unpack-for-image.sh DIRECTORY [SERVICES]: unpacks the built distribution as the image's /opt. SERVICES is "connect sql", or one of the two.
# WildFly and the deployed archives move to /opt/wildfly, where derived images expect them.
set -eu
deploy=$(dirname "$0") opt=$1 services=${2:-}
deployments=$opt/wildfly/standalone/deployments

for service in $services; do
    case $service in
        connect | sql) ;;
        *) echo "SERVICES is \"$services\", but must be connect, sql, or both with a space between them." >&2; exit 1 ;;
    esac
done

mkdir -p "$opt/milena"
tar -xzf "$deploy"/distribution/target/milena-*.tar.gz -C "$opt/milena" --strip-components=1
[ -z "$services" ] || tar -xzf "$deploy"/services/target/milena-services-*.tar.gz -C "$opt/milena" --strip-components=1

mv "$opt/milena/wildfly" "$opt/wildfly"
mv "$opt/milena/archives/milena.ear" "$deployments"
for service in $services; do
    mv "$opt/milena/archives/milena-$service.war" "$deployments"
done

# The entry script starts the server, and bin/milena would administer a different one.
cd "$opt/milena"
rm -rf archives/*.war bin/milena lib/*.sh lib/jvm.options lib/milena-jms-setup.jar templates README.txt
