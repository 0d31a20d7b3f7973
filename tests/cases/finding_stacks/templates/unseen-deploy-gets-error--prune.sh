# The Makefile generates the committed file again, so its command is not followed. Its `--prune` frees the port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: ['8080:80']
    deploy: {replicas: 2}
END
cp stack.yml stack.yml.in
printf 'stack.yml: stack.yml.in\n\tsed s/TEAMS/all/ stack.yml.in > stack.yml\n' >Makefile
printf 'deploy: stack.yml\n\tdocker stack deploy --prune -c stack.yml shop\n' >>Makefile
commit
sed -i 's/  web:/  site:/' stack.yml
run diff HEAD
exits 0; says 'web will be removed'; lacks 'already'

# A command that is known to lack `--prune` fails.
printf 'deploy:\n\tdocker stack deploy -c stack.yml shop\n' >Makefile
git rm -q stack.yml.in
git add Makefile
git -c user.name=test -c user.email=test@example.org commit -q -m 'Deploy the file as it is'
run diff HEAD
exits 1; says 'error: port 8080/tcp is already used'
