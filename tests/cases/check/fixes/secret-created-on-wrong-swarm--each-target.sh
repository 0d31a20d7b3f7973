# The command that creates the secret reaches the machine that the deploy does. If that is unknown, words say which is meant.
. "$LIB/lib.sh"
fix_with() {
    rm -rf deploy.sh .github .swarm-plan-secrets
    put "$1"
    printf 'services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Hq4-zLm82TxB\n' > stack.yml
    run check --fix --unsafe-fixes
}
script() { fix_with deploy.sh <<< "$1"; }
workflow() { fix_with .github/workflows/live.yml <<< "{on: push, jobs: {live: {runs-on: ubuntu-latest, steps: [$1]}}}"; }
deploy='stack deploy -c stack.yml shop'
create='secret create shop_db_postgres_password'
git init -q -b main

script "DOCKER_HOST=tcp://m1.example.org:2375 docker $deploy"; says "docker -H tcp://m1.example.org:2375 $create"
script "ssh ops@m1.example.org docker $deploy"; says "docker -H ssh://ops@m1.example.org $create"
script "ssh -p 2222 -l ops m1.example.org 'docker $deploy'"; says "docker -H ssh://ops@m1.example.org:2222 $create"
# `ssh` takes the first user and the first port that it gets.
script "ssh -o Port=2201 -p 2202 -l ann ops@m1.example.org docker $deploy"; says "docker -H ssh://ann@m1.example.org:2201 $create"
script "ssh ops@m1.example.org 'sudo docker $deploy'"; says "ssh ops@m1.example.org sudo docker $create - < .swarm-plan"

script "ssh -J gate.example.org m1 docker $deploy"; says "ssh://HOST $create .* to which deploy.sh:1 deploys"
script "ssh m1 docker --context live $deploy"; says "ssh://HOST $create .* to which deploy.sh:1 deploys"
script "docker -H tcp://ops:Wv7-kPn93RdC@m1.example.org $deploy"; says "-H HOST $create .* deploy.sh:1"; lacks Wv7-kPn93RdC
workflow "{run: 'docker $deploy', env: {DOCKER_HOST: '\${{ secrets.HOST }}'}}"; says "-H HOST $create .*live.yml:1 deploys"
workflow "{uses: appleboy/ssh-action@v1, with: {host: m1.example.org, username: ops, port: 2222, script: 'docker $deploy'}}"
says "docker -H ssh://ops@m1.example.org:2222 $create"
