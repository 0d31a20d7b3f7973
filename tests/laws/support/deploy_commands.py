"""Ways in which a script can give `docker stack deploy` its files."""

# In each, NAME is the stack, whose files are NAME.yml and NAME.live.yml. The deploy is in the last line.
FOLLOWED = {
    "plain": "docker stack deploy -c NAME.yml -c NAME.live.yml NAME",
    "set": 'set -- -c NAME.yml -c NAME.live.yml\ndocker stack deploy "$@" NAME',
    "set with options": "set -e -- -c NAME.yml -c NAME.live.yml\ndocker stack deploy $* NAME",
    "set without dashes": 'set NAME.yml NAME.live.yml NAME\ndocker stack deploy -c "$1" -c "$2" "$3"',
    "set and append": 'set -- -c NAME.yml\nlive=NAME.live.yml\nset -- "$@" -c "$live"\ndocker stack deploy "${@}" NAME',
    "set and shift": 'set -- NAME -c NAME.yml -c NAME.live.yml\nstack=$1\nshift\ndocker stack deploy "$@" "$stack"',
    "set in a loop": 'set --\nfor it in NAME NAME.live; do set -- "$@" -c "$it.yml"; done\ndocker stack deploy "$@" NAME',
    "set around a function": 'other() { set -- other; }\nset -- -c NAME.yml -c NAME.live.yml\nother\ndocker stack deploy "$@" NAME',
    "set the command": 'set -- docker stack deploy -c NAME.yml -c NAME.live.yml NAME\n"$@"',
    "array": 'files=(-c NAME.yml -c NAME.live.yml)\ndocker stack deploy "${files[@]}" NAME',
}

# `options` is a program outside the repository that prints the options for a stack.
OPAQUE = {
    "substitution": "docker stack deploy $(options NAME) NAME",
    "variable": "files=$(options NAME)\ndocker stack deploy --prune $files NAME",
    "set from a program": 'set -- $(options NAME)\ndocker stack deploy "$@" NAME',
    "mapfile": 'mapfile -t NAME < <(options NAME)\ndocker stack deploy "${NAME[@]}" NAME',
    "eval": 'eval "docker stack deploy $(options NAME | xargs) NAME"',
    "xargs": "options NAME | xargs docker stack deploy NAME",
    "shell": 'sh -c "docker stack deploy $(options NAME | xargs) NAME"',
    "absent file": "for it in NAME NAME-copy; do docker stack deploy -c $it.yml -c $it.live.yml $it; done",
}

# Stand-ins for the programs. That for Docker prints the stack name and the files of each call.
PROGRAMS = {
    "options": '#!/bin/sh\nprintf "%s\\n" -c "$1.yml" -c "$1.live.yml"\n',
    "docker": """#!/bin/bash
shift 2
while [ $# != 0 ]; do
    case $1 in -c) files+=("$2"); shift ;; -*) ;; *) name=$1 ;; esac
    shift
done
echo "$name" "${files[@]}"
""",
}
