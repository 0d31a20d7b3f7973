# `diff --last` is suggested only in a terminal, in a repository with commits, and if nothing has changed.
. "$LIB/lib.sh"
in_terminal() {
    out=$(python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' "$SWARM_PLAN" "$@" --color never < /dev/null)
}
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
in_terminal init; says 'wrote'; lacks 'diff --last'
commit
in_terminal init; says 'diff --last 10'
in_terminal diff HEAD; says 'diff --last 10.*no changes'
run diff HEAD; says 'no changes'; lacks 'diff --last'
sed -i 's/web:1.4/web:1.5/' stack.yml
in_terminal diff HEAD; says 'restart'; lacks 'diff --last'
