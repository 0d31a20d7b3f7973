# A message, a document, and a name that is set later are no refused commands.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml

echo '`docker stack deploy -c stack.yml shop web`' > README.md
put deploy.sh <<'END'
name=
while getopts n: option; do name=$OPTARG; done
notify will run docker stack deploy -c stack.yml for you
docker stack deploy -c stack.yml $name
END
commit
run check --format json; holds 'report["stacks"] and not errors + warnings'
