# The config has another name for every value of the placeholder, which is shown as it is written.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [{source: "site.{{run}}", target: /site}]
configs:
  site.{{run}}: {file: ./deploy.sh}
END
put deploy.sh <<'END'
sed -i "s/{{run}}/$1/g" stack.yml
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/site[.]/page./' stack.yml
run diff HEAD; says 'web will restart'; once 'page.{{run}}'; lacks '__run__'
