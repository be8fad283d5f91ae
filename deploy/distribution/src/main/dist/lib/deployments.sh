# Part of bin/milena: deploys the installation's archives by links in the base, which each start renews.
# shellcheck shell=sh

remove_markers() {
    rm -f "$1.deployed" "$1.failed" "$1.undeployed" "$1.isdeploying" "$1.pending"
}

link_archive() {
    link=$base/deployments/$1
    [ -f "$home/archives/$1" ] || fail "$home/archives/$1 is missing. Unpack the distribution again."
    remove_markers "$link"
    if [ -e "$link" ] && [ ! -L "$link" ]; then
        warn "Deploying $link instead of the installation's $1. Upgrades do not replace it until you delete it."
    else
        ln -sf "$home/archives/$1" "$link"
    fi
}

unlink_archive() {
    if [ -L "$base/deployments/$1" ]; then
        rm "$base/deployments/$1"
        remove_markers "$base/deployments/$1"
    fi
}

# Without MILENA_SERVICES, a service runs if it is installed or if the previous start deployed it.
is_wanted() {
    case " $services " in
        '  ') [ -e "$home/archives/milena-$1.war" ] || [ -L "$base/deployments/milena-$1.war" ] ;;
        *" $1 "*) true ;;
        *) false ;;
    esac
}

link_archives() {
    for service in $services; do
        case $service in
            connect | sql | none) ;;
            *) fail "MILENA_SERVICES is $services, but must be connect, sql, both with a space between them, or none." ;;
        esac
    done
    if [ -e "$base/rehearsal" ]; then
        warn "Connect and SQL do not start, because $base/rehearsal marks this broker as the rehearsal of a restore."
        services=none
    fi
    for service in connect sql; do
        war=milena-$service.war
        if is_wanted $service; then
            [ -f "$home/archives/$war" ] || fail "This server uses $war, which $home lacks." \
                "Unpack the add-on milena-services over the installation, or set MILENA_SERVICES=none to start without Connect and SQL."
            link_archive $war
        else
            unlink_archive $war
        fi
    done
    link_archive milena.ear
    link_archive milena-connector.rar
    # A base of an earlier release has no JMS provider until bin/milena jms-provider adds it to the configuration.
    if read_text "$server/configuration/standalone.xml" | grep -F milena-jms.rar > /dev/null; then
        link_archive milena-jms.rar
    else
        unlink_archive milena-jms.rar
    fi
}
