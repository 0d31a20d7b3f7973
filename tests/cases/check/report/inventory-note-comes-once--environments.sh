# Each environment has its own inventory. One note names both, in every report.
. "$LIB/lib.sh"
for name in staging production; do
    echo "docker --context $name stack deploy -c stack.yml shop" > "deploy-$name.sh"
    printf 'nodes:\n  %s1: {role: manager}\nsecrets: [other]\n' $name > "nodes.$name.yml"
done
printf 'services:\n  web:\n    image: example/web:1.4\n  api:\n    image: example/api:1.4\n' > stack.yml
commit
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: [node.labels.disk == fast]}}
  api:
    image: example/api:1.4
    secrets: [key]
secrets:
  key: {external: true}
END
for command in 'check' 'check -v' 'check --new --changed' 'diff HEAD' 'plan'; do
    # shellcheck disable=SC2086
    run $command; exits 1; once 'This is according to'
    says 'export --context staging --update nodes\.staging\.yml'; says 'export --context production --update nodes\.production\.yml'
done
