# Before Docker 28, a merge key overrides all above it. Writing the same values with one merge key changes nothing.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {alder: {role: manager, engine: "26.1.5"}}' > nodes.yml
put stack.yml <<'END'
x-base: &base {A: base, B: base}
x-site: &site {B: site, C: site}
services:
  web:
    image: example/web:1.4
    environment:
      A: own
      <<: *base
      <<: *site
      C: own
END
commit
run specs -c stack.yml -s shop; says 'A=base.*B=site.*C=own'
run check; says 'Docker 26, which the managers run.*set .docker.'
run check --fix; lacks 'warning: the mapping'
run diff HEAD; says 'no changes'; lacks 'rejects'

git checkout -q stack.yml
sed -i 's/web:1.4/web:1.5/' stack.yml
run diff HEAD; says 'web will restart'; verdict ✓
hook stack.yml; verdict ✓
