# A password that is a name or one of our words changes no report, except where it stands.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment: {DB_PASSWORD: "${DB_PASSWORD}", API_TOKEN: Zq7-wV93kTmX-41pR}
    volumes: ["data:/data"]
  old: {image: "example/old:1.0"}
volumes: {data: {}}
END
echo 'nodes: {m1: {role: manager}, w1: {}}' > nodes.yml
echo 'docker stack deploy -c stack.yml zebra' > deploy.sh
commit
grep -v old: stack.yml | sed s/api:1.0/api:1.1/ > new.yml && mv new.yml stack.yml

for command in 'check --show all' 'diff HEAD -v' plan; do
    read -ra words <<< "$command"
    DB_PASSWORD=Qbcdfghj2 run "${words[@]}"; expected=$out
    for password in zebra zebra_old secret docker constraint downtime estimates; do
        DB_PASSWORD=$password run "${words[@]}"
        diff <(echo "$expected") <(echo "$out") || fail "the password $password changes \`$command\`"
    done
done

echo 'services: {api: {image: "example/api:1.0", command: "serve ${DB_PASSWORD} now"}}' > stack.yml
DB_PASSWORD=estimates run diff HEAD -v; says 'serve \$\{DB_PASSWORD\} now'; lacks 'serve.? estimates'

put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.api.rule=PathPrefix(`/hook/${DB_PASSWORD}`)
        - traefik.http.services.api.loadbalancer.server.port=80
END
DB_PASSWORD=estimates run diff HEAD -v; says 'hook/..DB_PASSWORD'; lacks hook/estimates
