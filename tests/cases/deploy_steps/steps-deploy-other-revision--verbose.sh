# The comparison goes back to v1, but the files on disk are v2. A report that prints deploy commands says to get v1 first.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment: {CACHE_URL: "redis://cache:6379"}
  cache:
    image: redis:7.4.1
END
commit; git tag v1
sed -i 's/api:1.4/api:1.5/; s/7.4.1/7.4.2/' stack.yml
commit; git tag v2
run diff v2 v1 -v; says '1\.4'
says "git switch --detach $(git rev-parse --short=12 v1).*stack deploy"
for format in markdown html; do
    run diff v2 v1 --show steps --format $format
    grep -q 'git switch' <<< "$stdout" || fail "the report doesn't say to check out v1"
done
