# The report knows that a file is an override, so the command that it suggests must not list that file alone.
. "$LIB/lib.sh"
put deploy/base.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
configs:
  site:
    external: true
END
put deploy/prod.yml <<'END'
services:
  web:
    deploy:
      replicas: 2
END
commit
run check
lacks 'add -c deploy/prod.yml NAME`\.'
says 'add -c deploy/base.yml -c deploy/prod.yml NAME'
