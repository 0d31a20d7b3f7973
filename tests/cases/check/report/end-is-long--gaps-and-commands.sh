# Above the verdict, the unchecked inputs share one sentence that fits the terminal, and one line has a command. `-v` has the rest.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    labels: {public: true}
    command: ${THE_FIRST_OF_THE_LONG_NAMES} ${THE_SECOND} ${THE_THIRD} ${THE_VERY_LAST}
    secrets: [the_long_name_of_a_database_password]
    deploy: {placement: {constraints: [node.labels.disk == ssd]}}
secrets:
  the_long_name_of_a_database_password: {external: true}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
export COLUMNS=80
run check; says '✗ 1 error'; once 'swarm-plan '; lacks THE_VERY_LAST
says 'Not checked: your swarm.s external secrets \(use --live\) and 5 more inputs \(use -v\)'
gaps=$(sed -n '/^Not checked:/,$p' <<< "$out")
[ "$(wc -l <<< "$gaps")" = 4 ] || fail 'the closing paragraph does not have four lines'
! grep -E '.{81}' <<< "$gaps" || fail 'a line is too long'
run check -v; says placement; says '--env-file'; says 'THE_VERY_LAST.*given.*check --fix.*swarm-plan rules'
