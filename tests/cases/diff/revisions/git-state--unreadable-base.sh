# If the last commit cannot be read, `--new` says so, and does not claim that the change adds the old findings.
. "$LIB/lib.sh"
echo 'services: {web: {imaeg: "example/web:1.0"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
git init -q -b main
run check --new; exits 1; lacks 'cannot compare'
printf '\377\376\377' > swarm-plan.toml
commit
rm swarm-plan.toml
run check --new; exits 1; says 'cannot compare with the last commit'; lacks 'change adds'
attempt check --new=main; exits 2
