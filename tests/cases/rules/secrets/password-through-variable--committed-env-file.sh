# The file is judged like an `env_file` for as long as Git tracks it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example.org/app:1
    environment: ["MAIL_PASSWORD=${MAIL_PASSWORD}"]
END
printf 'set -a\n. ./prod.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'MAIL_PASSWORD=plum-Otter-4471\nOTHER_PASSWORD=pear-Heron-9023\n' > prod.env
commit
run check --show info; exits 1; says 'prod.env:1:15 rule: secret-in-env-file'; lacks 'Otter|Heron|OTHER_PASSWORD|secret-from-variable'
sed -i s/app:1/app:2/ stack.yml
run diff --git HEAD; exits 0; lacks 'secret-in-env-file'
git rm -q --cached prod.env
run check; lacks secret-in-env-file
mv prod.env .env.example; sed -i s/prod.env/.env.example/ deploy.sh; commit
run check; lacks secret-in-env-file
