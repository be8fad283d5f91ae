# Part of bin/milena: runs a bundle's broker under systemd, with the user and the paths of templates/milena.service.
# shellcheck shell=sh

install_usage() {
    cat <<'END'
Usage: milena install --bundle FILE [--dry-run] [--accept TOPIC,...]

As root, creates the user milena, the link /opt/milena to this installation, the base /var/lib/milena and the unit milena.service, and starts
the broker. What exists is kept. With a later bundle, a running broker is restarted as soon as the cluster can spare it.

  --dry-run            print the commands, and run none
  --accept TOPIC,...   as for stop --wait
END
}

# Prints a command, and runs it unless this is a dry run.
perform() {
    printf '%s\n' "$*"
    $is_dry_run || "$@"
}

# as_service RUNNER COMMAND...: runs bin/milena as the unit does.
as_service() {
    runner=$1
    shift
    $runner runuser -u milena -- env -C / MILENA_BASE="$base" /opt/milena/bin/milena "$@"
}

read_install_options() {
    is_dry_run=false accepted=
    while [ $# -gt 0 ]; do
        case $1 in
            --help | -h) install_usage; exit ;;
            --dry-run) is_dry_run=true ;;
            --accept=?*) accepted=$1 ;;
            --accept)
                [ $# -gt 1 ] || { install_usage >&2; exit 2; }
                accepted=--accept=$2
                shift ;;
            *) install_usage >&2; exit 2 ;;
        esac
        shift
    done
    [ -n "$bundle" ] || { install_usage >&2; exit 2; }
}

check_machine() {
    $is_dry_run || [ "$(id -u)" = 0 ] || fail "install creates a user and a unit, so run it as root. --dry-run shows what it would do."
    $is_dry_run || command -v systemctl > /dev/null || fail "install needs systemd. On this machine, use bin/milena start --bundle FILE."
    [ "$(real_path "${MILENA_BASE:-$base}")" = "$(real_path "$base")" ] || fail "install always uses the base $base. Unset MILENA_BASE."
    if { [ -e /opt/milena ] || [ -L /opt/milena ]; } && [ "$(real_path /opt/milena)" != "$home" ]; then
        fail "/opt/milena is another installation. Run its bin/milena, or change the link for an upgrade."
    fi
    case $home/ in
        /root/* | /home/* | /tmp/*) fail "The service could not run from $home. Unpack the archive in /opt." ;;
    esac
    find_java
}

# The unit has neither root's JAVA_HOME nor its PATH.
pin_java() {
    found=$(command -v "$java")
    if [ "$found" != /usr/bin/java ] && [ "$found" != /bin/java ] && ! grep -qs '^JAVA_HOME=' "$base/server.env"; then
        perform sed -i "\$aJAVA_HOME=${found%/bin/java}" "$base/server.env"
    fi
}

# A running broker checks the bundle first, so it is not stopped for one that it has had or would refuse.
stop_for_bundle() {
    if $is_dry_run; then
        ! cmp -s "$bundle" "$base/bundle.zip" || return 0
    elif verdict=$(as_service command init --bundle "$staged" 2>&1); then
        return 0
    elif [ "${verdict#*cannot take a new bundle}" = "$verdict" ]; then
        fail "$verdict"
    fi
    as_service perform stop --wait ${accepted:+"$accepted"}
    perform systemctl stop milena
}

install_broker() {
    read_install_options "$@"
    base=/var/lib/milena
    server=$(real_path "$base")/wildfly staged=$base/new-bundle.zip
    check_machine
    id milena > /dev/null 2>&1 || perform useradd --system --user-group --home-dir "$base" --shell /usr/sbin/nologin milena
    [ -e /opt/milena ] || perform ln -s "$home" /opt/milena
    [ -n "$(find "$base/" -prune -user milena 2> /dev/null)" ] || perform install -d -o milena -g milena -m 700 "$base"
    [ -e /etc/systemd/system/milena.service ] || perform install -m 644 "$home/templates/milena.service" /etc/systemd/system/milena.service
    perform systemctl daemon-reload
    $is_dry_run || trap 'rm -f "$staged"' EXIT
    perform install -o milena -m 600 "$bundle" "$staged"
    ! is_running || stop_for_bundle
    as_service perform init --bundle "$staged"
    perform mv "$staged" "$base/bundle.zip"
    pin_java
    perform systemctl enable milena
    if is_running && ! $is_dry_run; then
        printf 'Milena is already running in %s as process %s.\n' "$base" "$pid"
    else
        perform systemctl start milena || fail "Milena did not start. See journalctl -u milena, and $server/log/server.log."
    fi
}
