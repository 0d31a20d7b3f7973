# `ports` becomes a service of its own. Nobody has removed the port, or added that service.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n    ports:\n      - "8080:80"\n' | put stack.yml
commit
sed -i 's/^    ports/  ports/' stack.yml
run diff main; exits 1; says 'stack.yml:4'; lacks '8080|is new'
