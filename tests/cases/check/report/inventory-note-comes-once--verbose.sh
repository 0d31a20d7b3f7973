# A finding that names nothing which the swarm might have gained has the note only with `-v`, and in JSON.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
printf 'nodes:\n  alder: {role: manager}\n  birch: {}\n' > nodes.yml
printf 'services:\n  web: {image: example/web:1.4}\n' > stack.yml
commit
put stack.yml <<'END'
services:
  web: {image: example/web:1.4, deploy: {replicas: 4, placement: {max_replicas_per_node: 1}}}
  api: {image: example/api:1.4, deploy: {replicas: 5, placement: {max_replicas_per_node: 2}}}
END
for command in 'check' 'check --new --changed' 'diff HEAD' 'plan' 'plan --format html'; do
    # shellcheck disable=SC2086
    run $command; exits 1; says 'max_replicas_per_node'; lacks 'according to'
done
for command in 'check' 'diff HEAD' 'plan'; do
    # shellcheck disable=SC2086
    run $command -v; once 'according to nodes.yml'
done
run check --format json; holds 'errors and all("nodes export" in " ".join(it["notes"]) for it in errors)'
