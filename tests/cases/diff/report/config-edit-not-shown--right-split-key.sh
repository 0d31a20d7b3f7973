# A generated key is masked as a whole, also if slashes or signs cut it into short pieces.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
echo 'workers = 4' > app.conf; commit
printf 'workers = 8\nencrypt = qhuLP/pH/GAOROS/gyQzjw==\nsigning = Tn38dkWq0pLs7/b5/sKIqxPQ==\n' > app.conf
sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says 'workers = 8'; lacks 'GAOROS|sKIqxPQ'
