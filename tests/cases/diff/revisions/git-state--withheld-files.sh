# A file that git-crypt has locked, or that a sparse checkout leaves out, is unknown.
. "$LIB/lib.sh"
put stack.yml <<'END'
services: {web: {image: "example/web:1.0", env_file: web.env, configs: [site]}}
configs: {site: {file: ./conf/site.ini}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'color = green' | put conf/site.ini
printf '\0GITCRYPT\0\377\376abc' > web.env
commit
run check; exits 0; says 'Not checked.*web\.env'
git sparse-checkout set other
[ ! -e conf/site.ini ]
run check; exits 0; says 'Not checked.*site\.ini'
