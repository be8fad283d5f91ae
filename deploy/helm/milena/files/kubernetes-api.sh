# shellcheck shell=sh
# Calls the Kubernetes API as the pod's service account. The chart puts this in front of the scripts that need it.
set -eu
account=/var/run/secrets/kubernetes.io/serviceaccount

# api PATH [CURL_ARGUMENT...]: prints the response, also of a failure. The token is read for each request, because it is rotated.
api() {
    url="https://kubernetes.default.svc$1?pretty=true"
    shift
    printf 'Authorization: Bearer %s\n' "$(cat $account/token)" |
        curl --silent --show-error --fail-with-body --max-time 20 --noproxy '*' --cacert $account/ca.crt \
            --header @- --header 'Content-Type: application/json' "$@" "$url"
}

# field PATH JSON: prints a value, such as that of status.conditions.0.type, or nothing.
field() {
    fields "$2" | awk -v start="$1=" 'index($0, start) == 1 { print substr($0, length(start) + 1) }'
}

# item LIST KEY=VALUE JSON: prints the path of the list's item with that key and value, such as status.conditions.2.
item() {
    fields "$3" | sed -n "s/^\($1\.[0-9]*\)\.$2\$/\1/p"
}

# fields JSON: prints PATH=VALUE for each value. The image has no JSON tool, but the API prints one value a line, indented by its depth.
fields() {
    printf '%s\n' "$1" | awk '{
        match($0, /^ */)
        depth = RLENGTH / 2
        value = substr($0, RLENGTH + 1)
        sub(/,$/, "", value)
        if (value == "}" || value == "]") next
        if (match(value, /^"([^"\\]|\\.)*": /)) {
            name[depth] = substr(value, 2, RLENGTH - 4)
            value = substr(value, RLENGTH + 1)
        } else {
            name[depth] = items[depth]++
        }
        if (value == "{" || value == "[") {
            items[depth + 1] = 0
            next
        }
        path = name[1]
        for (level = 2; level <= depth; level++) path = path "." name[level]
        gsub(/^"|"$/, "", value)
        print path "=" value
    }'
}
