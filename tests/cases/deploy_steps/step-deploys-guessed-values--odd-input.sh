# The printed step reads a path with a comma or a leading dash, and keeps a label without a name.
. "$LIB/lib.sh"
swarm-plan() { "$SWARM_PLAN" "$@"; }
echo "services: {api: {image: 'example/api:1'}}" > old.yml
for file in 'a,b.yml' '-a.yml'; do
    echo "services: {api: {image: 'example/api:2', labels: ['=x']}}" > "./$file"
    run diff -s shop --show steps -- old.yml "$file"
    step=$(grep -o 'swarm-plan config[^|]*' <<< "$out")
    out=$(eval "$step")
    says 'example/api:2.*=x'
done
run config -c -a.yml; exits 0
