# Part of bin/milena: guarded XA data sources.
# shellcheck shell=sh

# The script has the password, so only its owner may read it.
define_data_source() {
    create_base
    definition=$server/tmp/data-source.$$.cli
    trap 'rm -f "$definition"' EXIT
    (umask 077 && exec "$java" -XX:TieredStopAtLevel=1 -cp "$home/lib/milena-secure.jar:$home/archives/milena-postgresql.jar" \
        org.milena.setup.DataSourceCommand "$server/configuration/standalone.xml" "$definition" "$@")
    [ -s "$definition" ] || return 0
    if is_running; then
        jboss_cli --connect --controller="127.0.0.1:$(management_port)" --timeout="${timeout}000" --file="$definition"
    else
        (configure_offline "$definition")
    fi
}

# A driver's class is not matched, because the data sources that use it may override it.
warn_of_unguarded_data_sources() {
    if read_text "$server/configuration/standalone.xml" | sed '/<drivers>/,/<\/drivers>/d' \
        | grep -F '>org.postgresql.xa.PGXADataSource<' > /dev/null; then
        warn "An XA data source of PostgreSQL is unguarded, so a restart of the database can lose rows whose records are committed." \
            "Run bin/milena data-source --upgrade, and restart."
    fi
}
