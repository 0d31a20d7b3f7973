# After an offline plan, the command for following ORDER needs no swarm in a Git repository. Elsewhere, it asks for one.
. "$LIB/costs.sh"
put stack.yml <<'END'
services:
  db: {image: example/db:1}
  api: {image: example/api:1, environment: {DB_HOST: db}}
END
run plan -n nodes.yml shop; says 'To follow ORDER: .swarm-plan diff --live --show steps shop'

commit
sed -i 's/:1/:2/' stack.yml
run plan; says 'To follow ORDER \(REVISION is the deployed commit\): .swarm-plan diff REVISION --show steps'
for options in '' '-n nodes.yml shop' '-c stack.yml' '-c stack.yml shop'; do
    run plan $options
    read -ra words <<< "$(sed -n 's/.*commit): .swarm-plan \(.*\).$/\1/p' <<< "$out")"
    run "${words[@]/REVISION/main}"; exits 0; says 'docker stack deploy'
done
