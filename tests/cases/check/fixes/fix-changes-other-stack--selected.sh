# `shop` keeps its replicas however `trial` is selected, and even while `shop` has an error of its own.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
docker stack deploy -c stack.yml -c trial.yml trial
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    environment: {DEBUG: true}
    secrets: [token]
    deploy:
      replicas: 3
secrets:
  token: {file: ./absent}
END
echo 'services: {web: {deploy: {mode: global}}}' > trial.yml
commit
run check --format json
holds '[it["fix"]["safe"] for it in errors if it["rule"] == "global-with-replicas"] == [False]'
for selection in . trial trial.yml '-c stack.yml -c trial.yml'; do
    read -ra words <<< "$selection"
    run check --fix "${words[@]}"; says 'fixed 1 problem.*1 more with'; says 'might change the stack .shop'
    grep -q replicas stack.yml || fail "the replicas are gone with $selection"
    git checkout -q .
done
rm -rf .git
run check --fix trial.yml; says 'fixed 1 problem.*1 more with'
run check --fix --unsafe-fixes; says 'fixed 1 problem'
