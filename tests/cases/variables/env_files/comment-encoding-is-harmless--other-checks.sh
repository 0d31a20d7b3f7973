# A comment in Windows-1252 hides neither a line that the shell misreads, nor a merge conflict, nor the edit of a config.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: example/bakery:1.4
    environment:
      TITLE: ${TITLE}
    configs: [site]
configs:
  site: {file: ./site.conf, name: site_v1}
YAML
printf '#!/bin/bash\nset -a\n. ./production.env\nset +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf '# R\xe9glages\nTITLE=Bakery\n' > production.env
printf '# R\xe9glages\nworkers = 2\n' > site.conf
commit

printf '# R\xe9glages\nworkers = 4\nname = Caf\xe9\n' > site.conf
sed -i 's/site_v1/site_v2/' stack.yml
run diff HEAD -v
says 'workers = 4'
says '1 line not shown, because that text is not UTF-8'
commit

printf '# R\xe9glages\nTITLE=My bakery\n' > production.env
run check
says 'env-line-misread'
cp production.env "$HOME/before"
run check --fix --unsafe-fixes
cmp production.env "$HOME/before" || fail "a fix has rewritten a file with invalid bytes"

printf '# R\xe9glages\n<<<<<<< HEAD\nTITLE=One\n=======\nTITLE=Two\n>>>>>>> other\n' > production.env
run check
exits 1
says 'conflict'
