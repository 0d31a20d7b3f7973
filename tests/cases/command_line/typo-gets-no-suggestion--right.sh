# Nothing is suggested if no name is similar, or if the similar file is outside the repository.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4"}}'
put ../private/nodes.yml <<< 'nodes: {m1: manager}'
commit

attempt check monitoring.yml; exits 2; says 'cannot read monitoring.yml'; lacks 'did you mean'
attempt check --nodes ../private/node.yml; exits 2; says 'cannot read'; lacks 'did you mean'
