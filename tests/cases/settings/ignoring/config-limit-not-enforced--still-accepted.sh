# Swarm accepts a config of 660 KB, whatever level the team gives it. So it is no rejection, and a comment can ignore it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    configs: [{source: paths, target: /etc/paths.map}]\nconfigs:\n  paths: {file: ./paths.map}\n' > stack.yml
python3 -c 'print("/old /new;\n" * 60000, end="")' > paths.map
run check --format json; holds '[it["rule"] for it in warnings] == ["config-too-large"] and not errors'

printf '[rules]\nconfig-too-large = "error"\n' > swarm-plan.toml
run check; exits 1; lacks 'will reject|will fail|will refuse'

sed -i 's/map}$/map}  # swarm-plan: ignore[config-too-large]/' stack.yml
run check; exits 0; verdict ✓
