# Functions for the cases of `convert`.
. "$LIB/lib.sh"

# converts CODE ARGUMENTS: runs `convert`, which must exit with CODE and write stack.yml.
converts() {
    run convert "${@:2}"
    exits "$1"
    [ -f stack.yml ] || fail "\`$last\` writes no stack file"
}

# refuses PATTERN ARGUMENTS: runs `convert`, which must give this message and change no file.
refuses() {
    local before
    before=$(find . -exec cksum {} + 2>&1 | sort || true)
    attempt convert "${@:2}"
    exits 2
    says "$1"
    [ "$before" = "$(find . -exec cksum {} + 2>&1 | sort || true)" ] || fail "\`$last\` changes a file"
}

# sends SERVICE EXPRESSION: a Python expression about what a deploy of stack.yml sends. `spec`, `task` and `box` are
# the specs of the service, its tasks and its container, and `env` has its variables.
sends() {
    run specs -c stack.yml shop --show-secrets
    exits 0
    holds "[$2 for spec in [report['services']['$1']] for task in [spec['TaskTemplate']] for box in [task['ContainerSpec']]
        for env in [dict(it.partition('=')[::2] for it in box.get('Env', []))]] == [True]"
}

# has TEXT [FILE], has_no TEXT [FILE]: fixed text in a file, by default stack.yml.
has() { grep -qF -- "$1" "${2:-stack.yml}" || { out=$(cat "${2:-stack.yml}"); fail "${2:-stack.yml} lacks: $1"; }; }
has_no() { ! grep -rqF -- "$1" "${2:-stack.yml}" || fail "${2:-stack.yml} has: $1"; }
