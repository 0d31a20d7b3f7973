# A comparison can do without the baseline of its base, but the log says that it does, without quoting the file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
run check --format json
report=$stdout
echo 'baseline = "accepted.json"' > swarm-plan.toml
echo '"turquoise"' > accepted.json
commit
echo "$report" > accepted.json
sed -i s/1.4/1.5/ stack.yml

SWARM_PLAN_LOG=debug run diff HEAD; exits 0
says 'the base is checked without its baseline: [^:]*accepted.json'
lacks turquoise
