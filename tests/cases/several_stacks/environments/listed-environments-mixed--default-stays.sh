# The Makefile deploys staging. Listing production keeps it, and takes none of its variables.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:${TAG}", environment: {BUCKET: "${BUCKET}"}}}' > stack.yml
echo TAG=1.5 > staging.env
echo TAG=1.4 > production.env
echo BUCKET=test-files >> staging.env
put Makefile <<< $'ENV ?= staging\ninclude $(ENV).env\nexport\ndeploy:\n\tdocker --context $(ENV) stack deploy -c stack.yml shop'
printf '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\nenv-files = ["production.env"]\n' > swarm-plan.toml
commit
run check --format json
holds 'len(report["stacks"]) == 2 and sum("BUCKET" in it["message"] for it in errors + warnings) == 1'
run config production; says 'web:1\.4'; lacks test-files
echo TAG=1.6 >> staging.env
run diff --git main; says 'shop \(staging: '; says '1\.6'
