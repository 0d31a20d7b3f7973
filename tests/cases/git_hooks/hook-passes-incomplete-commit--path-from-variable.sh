# No line of the scripts has the name of the removed file: a loop builds it, and a template is rendered under another name.
. "$LIB/lib.sh"
for name in web api jobs; do
    printf 'services:\n  %s:\n    image: example.org/%s:1\n' "$name" "$name" | put "stacks/$name.yml"
done
put deploy.sh <<'END'
for name in web api; do
    docker stack deploy -c "stacks/$name.yml" "$name"
done
envsubst < stacks/jobs.yml > rendered.yml
docker stack deploy -c rendered.yml jobs
END
commit
git rm -q stacks/api.yml
hook; says 'stacks/api.yml`, which is missing --> deploy.sh:2'
run diff --git HEAD; says 'stacks/api.yml`, which is missing'
git reset -q --hard
git rm -q stacks/jobs.yml
hook; says 'stacks/jobs.yml`, which is missing --> deploy.sh:5'
