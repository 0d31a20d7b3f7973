# `plan` and `ports` have the finding of `check`, not the manager's RPC error.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    deploy: {placement: {constraints: [node.labels.db = true]}}
END
for command in plan ports; do
    run "$command"; exits 1; says 'stack.yml:4'; says 'help: .*=='; lacks 'rpc error'
done
