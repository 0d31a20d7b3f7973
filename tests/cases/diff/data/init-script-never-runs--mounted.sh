# A bind-mounted init script that is edited or added gets a note on the row, and no warning. Without a data volume, it does run.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'create table product (id serial);' | put init/1.sql
put stack.yml <<'END'
services:
  db:
    image: mariadb:11.4.5
    environment: {MARIADB_RANDOM_ROOT_PASSWORD: "1"}
    volumes: ["./init:/docker-entrypoint-initdb.d:ro", "data:/var/lib/mysql"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes:
  data:
END
commit
echo 'create table invoice (id serial);' >> init/1.sql
run diff main --fail-on warning; exits 0; says '1\.sql. will not run on the existing data'

git checkout -q .
echo 'create table invoice (id serial);' > init/2.sql
git add init
sed -i s/11.4.5/11.4.6/ stack.yml
run diff main; exits 0; says 'db will restart'; says '2\.sql. will not run'; lacks '1\.sql'

sed -i 's|, "data:/var/lib/mysql"||' stack.yml
commit
echo 'create table review (id serial);' >> init/2.sql
sed -i s/11.4.6/11.4.7/ stack.yml
run diff main; says 'db will restart'; lacks 'existing data'
