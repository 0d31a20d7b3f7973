# If no stack was found, editing a skipped one has an unknown effect, until the settings exclude it.
. "$LIB/lib.sh"
for file in examples/site.yml archive/site.yml external/stack.yml; do
    printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n' | put $file
    commit
    sed -i s/1.4/1.5/ $file; git add -A
    hook $file; verdict '?'
    run diff --git HEAD; verdict '?'
done
echo 'exclude = ["external/**"]' > swarm-plan.toml
hook external/stack.yml; silent
