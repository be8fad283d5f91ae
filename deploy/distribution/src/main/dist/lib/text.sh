# Part of bin/milena: files and values as people save and type them, by the rules of the Java package org.milena.common.text.
# shellcheck shell=sh

# Prints a file that may be in UTF-16, without its byte order mark, and with a line feed for each CRLF or CR.
read_text() {
    [ -r "$1" ] || fail "$1 cannot be read. Run this command as its owner."
    case $(od -An -N2 -tx1 < "$1" | tr -d ' \n') in
        fffe | ??00) encoding=UTF-16LE ;;
        feff | 00??) encoding=UTF-16BE ;;
        *) encoding= ;;
    esac
    if [ -n "$encoding" ] && ! iconv -f $encoding -t UTF-8 < "$1" > /dev/null; then
        fail "$1 cannot be converted from UTF-16. Save it as UTF-8."
    fi
    if [ -n "$encoding" ]; then iconv -f $encoding -t UTF-8; else cat; fi < "$1" \
        | LC_ALL=C sed -e "1s/^$(printf '\357\273\277')//" -e "s/$(printf '\r')\$//" | LC_ALL=C tr '\r' '\n'
}

# Sets syntax and remedy if a value has something that a shell would interpret, and fails if not.
has_shell_syntax() {
    case $1 in
        \"*\" | \'*\') syntax=quotes remedy='Remove the quotes' ;;
        \~ | \~/* | *[=,]\~/*) syntax='a tilde' remedy='Write the home directory instead of ~' ;;
        \$[A-Z\{\(]* | *[=,/]\$[A-Z\{\(]*) syntax='a variable' remedy="Write the variable's value instead of its name" ;;
        *[[:blank:]]\#*) syntax='a trailing comment' remedy='Move the comment to a line of its own' ;;
        *) return 1 ;;
    esac
}
