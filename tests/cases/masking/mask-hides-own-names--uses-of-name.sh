# A variable that names a secret can have a default, and be in its path. A real password in a name stays hidden.
. "$LIB/lib.sh"
stack() {
    printf 'services: {api: {image: "example/api:1.0", secrets: [db], environment: ["%s"]}}\n' "$1" > stack.yml
    echo 'secrets: {db: {external: true, name: "${DB_SECRET:-ledger_login_v1}"}}' >> stack.yml
}
printf 'nodes: {m1: {role: manager}}\nsecrets: [other]\n' > nodes.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack A=1
commit
run check --show all; says 'secret create ledger_login_v1'; lacks '\*\*\*'
DB_SECRET=Zq7wV93kTmX41pR run check; exits 1; lacks Zq7wV93

export DB_SECRET=plum_otter_kettle_v2
stack 'LOGIN_FILE=/run/secrets/${DB_SECRET}'
run check; says 'secret create plum_otter_kettle_v2'
run diff HEAD -v --color always; says plum_otter_kettle_v2; lacks '\*\*\*'
stack 'LOGIN=${DB_SECRET}'
run check; exits 1; lacks otter
