# A file that Make generates can leave the repository.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:TAG"}}' > stack.yml.in
sed s/TAG/1.4/ stack.yml.in > stack.yml
printf 'stack.yml: stack.yml.in\n\tsed s/TAG/1.4/ stack.yml.in > stack.yml\n' > Makefile
printf 'deploy: stack.yml\n\tdocker stack deploy -c stack.yml shop\n' >> Makefile
commit
git rm -q stack.yml
hook; exits 0; lacks 'deploy-input-missing|orphaned-service'
says 'change to stack\.yml was not checked'
