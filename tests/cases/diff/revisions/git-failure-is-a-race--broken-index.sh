# If Git dies, the result must not depend on whether it died before or after we wrote our request.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit
sed -i s/1.4/1.5/ stack.yml
echo broken > .git/index
for _ in $(seq 10); do
    attempt diff HEAD; exits 2; says 'index file'; lacks 'partial clone'
done
