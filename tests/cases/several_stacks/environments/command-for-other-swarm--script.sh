# If no swarm is read, a printed command goes where the script of its stack deploys.
. "$LIB/lib.sh"
replicated() { echo 'services: {web: {image: "example/web:1.4"}}' | put "$1"; }
global() { echo 'services: {web: {image: "example/web:1.4", deploy: {mode: global}}}' | put "$1"; }
stacks='blog docs forum mail news shop wiki'
for stack in $stacks; do replicated "$stack.yml"; done
put blog.sh <<< 'docker --context docker-prod stack deploy -c blog.yml blog'
put docs.sh <<< 'docker stack deploy -c docs.yml docs'
put forum.sh <<< 'docker --context "$TARGET" stack deploy -c forum.yml forum'
put mail.sh <<< 'docker -H ssh://deploy:Zr5cJm9xWd3K@mail stack deploy -c mail.yml mail'
put news.sh <<< 'ssh deploy@news docker --context local stack deploy -c news.yml news'
put shop.sh <<< 'docker -H tcp://manager:2376 --tlsverify stack deploy -c shop.yml shop'
put wiki.sh <<'END'
export DOCKER_HOST=ssh://deploy@wiki
docker stack deploy -c wiki.yml wiki
END
commit
for stack in $stacks; do global "$stack.yml"; done
for command in 'diff --git main -v' 'check --new -v'; do
    run $command
    says 'docker --context docker-prod service rm blog_web'
    says 'docker service rm docs_web'
    says 'docker --context CONTEXT service rm forum_web'
    says 'docker -H HOST service rm mail_web'; lacks Zr5cJm9x
    says 'docker -H ssh://HOST service rm news_web'
    says 'docker -H tcp://manager:2376 --tlsverify service rm shop_web'
    says 'docker -H ssh://deploy@wiki service rm wiki_web'
done

git rm -qf blog.yml blog.sh
run diff --git main; says 'docker --context docker-prod stack rm blog'

put nodes.yml <<< 'nodes: {m1: {role: manager}, w1: {}}'
put wiki.yml <<< 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.labels.tier == gold]}}}}'
run check wiki.yml; says 'docker -H ssh://deploy@wiki node update --label-add tier=gold'
run plan -s wiki; says 'docker -H ssh://deploy@wiki node update --label-add tier=gold'
run plan -s wiki --maintenance; says 'docker -H ssh://deploy@wiki node update --availability drain w1'
