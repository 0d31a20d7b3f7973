# Each command says why it skips a file, and that the repository has a stack elsewhere.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put app/docker-compose.yml
commit
for command in check plan 'diff main'; do
    attempt $command; exits 2; says 'app/docker-compose.yml: .*swarm-plan convert'; lacks 'its root'
done
echo 'services: {web: {image: "example/web:1.4"}}' | put deploy/stack.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy/run.sh
commit
mkdir notes; cd notes
for command in check plan 'diff main'; do
    attempt $command; exits 2; says 'deploy/stack.yml; run the command at its root'
done
