# A Kubernetes manifest is one error, with no advice about its keys. The top-level `jobs` of Compose has a counterpart.
. "$LIB/lib.sh"
printf 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 2}\n' > web.yml
run check web.yml --format json; exits 1
holds 'len(errors) == 1 and "Kubernetes" in errors[0]["message"]'; lacks generic_resources

put compose.yml <<'END'
services:
  web: {image: "example/web:1.4"}
jobs:
  report: {image: "example/report:1.4"}
END
run check compose.yml; exits 1; says 'replicated-job'
run convert compose.yml; says 'replicated-job'; lacks 'neither Compose'
