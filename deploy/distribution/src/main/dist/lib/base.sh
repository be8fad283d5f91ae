# Part of bin/milena: the base directory, which holds everything that outlives an installation.
# shellcheck shell=sh

# Prints the absolute path, without symbolic links, of a directory that need not exist yet.
real_path() {
    if [ -d "$1" ]; then
        (cd -P -- "$1" && pwd)
    else
        parent=$(real_path "$(dirname -- "$1")") && printf '%s/%s\n' "${parent%/}" "$(basename -- "$1")"
    fi
}

# For a probable mistake, which need not be repeated by every command.
warn_at_start() {
    case $command in
        start | run | restore) warn "$@" ;;
    esac
}

# Sets base, and server, which is WildFly's part of it.
locate_base() {
    given=${MILENA_BASE:-${HOME:?set MILENA_BASE to a directory for the data}/milena-base}
    base=$(real_path "$given" 2> /dev/null) || fail "$given is not accessible. Run this command as its owner, or set MILENA_BASE."
    server=$base/wildfly
    if has_shell_syntax "${MILENA_BASE:-}"; then
        [ -d "$base" ] || fail "MILENA_BASE has $syntax, and is taken literally as $base. $remedy. If the name is intended, create it first."
        warn_at_start "MILENA_BASE has $syntax, and is taken literally as $base. $remedy, but first stop the server and move the base."
    fi
    case $base/ in
        "$home"/*) fail "MILENA_BASE is inside the installation $home, which an upgrade replaces. Choose a directory outside it." ;;
    esac
    case $home$base in
        *[:\;]*) fail "Java cannot use a path with a colon or a semicolon. Check $home and $base." ;;
    esac
}

# Exports the variables of server.env that the environment does not set. Values are never evaluated.
read_server_env() {
    text=$(read_text "$base/server.env")
    number=0 from_file=' '
    while read -r line; do
        number=$((number + 1))
        name=${line%%=*}
        case $line in
            '' | '#'*) continue ;;
        esac
        case $name in
            '' | "$line" | [0-9]* | *[![:upper:]0-9_]*) fail "Line $number of $base/server.env must have the form NAME=value." ;;
        esac
        case $from_file in
            *" $name "*)
                [ "$(printenv "$name")" = "${line#*=}" ] \
                    || warn_at_start "$base/server.env:$number: $name overrides an earlier value. Remove the line that should not count." ;;
            *) [ -z "$(printenv "$name")" ] || continue ;;
        esac
        if has_shell_syntax "${line#*=}"; then
            warn_at_start "$base/server.env:$number: $name has $syntax, and is taken literally. $remedy, unless that is intended."
        fi
        from_file="$from_file$name "
        export "$name=${line#*=}"
    done <<END
$text
END
}

require_number() {
    case $2 in
        *[!0-9]* | 0?* | ??????*) ;;
        *) [ "$2" -gt "$3" ] || return 0 ;;
    esac
    fail "$1 is $2, but must be a number from 0 to $3."
}

read_variables() {
    [ ! -e "$base/server.env" ] || read_server_env
    port_offset=${MILENA_PORT_OFFSET:-0} web_address=${MILENA_WEB_ADDRESS:-127.0.0.1} timeout=${MILENA_TIMEOUT:-600} services=${MILENA_SERVICES:-}
    require_number MILENA_PORT_OFFSET "$port_offset" 55545
    require_number MILENA_TIMEOUT "$timeout" 86400
    # The broker would report these as unknown configs.
    unset MILENA_HOME MILENA_BASE MILENA_PORT_OFFSET MILENA_WEB_ADDRESS MILENA_TIMEOUT MILENA_SERVICES
}

# from_template NAME SED_SCRIPT
from_template() {
    [ ! -e "$base/$1" ] || return 0
    (umask 077 && sed "$2" "$home/templates/$1" > "$base/$1.$$")
    mv "$base/$1.$$" "$base/$1"
}

# Adds what the base lacks. Existing files belong to the user.
create_base() {
    if ! (umask 077 && mkdir -p "$base") || [ ! -w "$base" ]; then
        fail "$base is not writable. Set MILENA_BASE to a directory that this user may write to."
    fi
    if [ "$(id -u)" = 0 ] && [ -z "$(find "$base" -prune -user 0)" ]; then
        fail "$base belongs to another user, who could not use files that root creates. Run this command as that user."
    fi
    mkdir -p "$base/deployments" "$base/modules" "$server/log" "$server/tmp"
    [ -e "$server/deployments" ] || ln -s ../deployments "$server/deployments"
    from_template milena.properties "s/:9092/:$((9092 + port_offset))/"
    from_template server.env "s/^MILENA_PORT_OFFSET=0/MILENA_PORT_OFFSET=$port_offset/"
    if [ ! -d "$server/configuration" ]; then
        stock=$home/wildfly/standalone/configuration copy=$server/tmp/configuration.$$
        cp -R "$stock" "$copy"
        chmod -R u+w,go-rwx "$copy"
        # shellcheck disable=SC2016 # WildFly resolves the expression
        sed '/<console-handler/,/<\/console-handler/s/"INFO"/"${launcher.console.level:INFO}"/' "$stock/standalone.xml" > "$copy/standalone.xml"
        mv "$copy" "$server/configuration"
    fi
}

# Sets tx_node_id, the server's name in XA transactions. It is chosen at the first start, so a base that has never run can be copied.
read_tx_node_id() {
    file=$server/tx-node-id
    if [ ! -s "$file" ]; then
        [ ! -d "$server/data/tx-object-store" ] || fail "$file is missing, and the transaction log cannot be recovered under another name." \
            "Write this server's previous jboss.tx.node.id to that file; an earlier server.log shows it."
        echo "milena-$(od -An -N6 -tx1 /dev/urandom | tr -d ' \n')" > "$file"
        sync "$file" "$server"
    fi
    tx_node_id=$(tr -d '\000' < "$file") plain=$(read_text "$file")
    if [ "$tx_node_id" = "$plain" ]; then
        return
    elif [ -d "$server/data/tx-object-store" ]; then
        # An earlier release has taken these characters for a part of the name, under which transactions may be in doubt.
        warn "$file has a byte order mark or a carriage return, which is part of the name. If the server has run without it, remove it."
    else
        tx_node_id=$plain
        printf '%s\n' "$plain" > "$file"
        sync "$file"
    fi
}
