# A host that a constraint names is the only manager, unless a service needs another node.
. "$LIB/lib.sh"
propose() {
    rm -f nodes.yml
    put stack.yml <<END
services:
  db: {image: "example/db:2.1", deploy: {placement: {constraints: [node.hostname == alder]}}}
  web: {image: "example/web:1.4", deploy: {placement: {constraints: [$1]}}}
END
    run init; says 'wrote.*nodes.yml'
    sed -i 1d nodes.yml
    run check; exits 0
    out=$(grep -v '#' nodes.yml)
}
propose 'node.role == manager, node.labels.edge == true'; says 'alder.: .role: manager.*edge'; lacks 'manager-1|worker'
propose 'node.role == worker'; says manager-1
propose 'node.hostname != alder'; says manager-1
