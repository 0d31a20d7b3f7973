# These lines are ordinary shell.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", environment: {ALL: "$A $B $C $D $E $F $G"}}}'
printf 'set -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
put live.env <<'END'
export A=1 B=2
C=one\ word; export C
D="two
lines & more" # it's a comment
E=$(date +%s | cut -c 1-4)
F=${F:-a b}
NONE=()
HOSTS=(one "two words"
  three)
G=$A-x && export G
END
commit
run check --format json; holds 'not errors and not warnings'
checked stack.yml
