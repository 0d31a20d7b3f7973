# One line of an env file reaches three services. Those with the same effect share a row, which names the file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "example/api:1", environment: {DB_HOST: "${DB_HOST}"}, deploy: {replicas: 3}}
  front: {image: "example/front:1", environment: {DB_HOST: "${DB_HOST}"}}
  relay: {image: "example/relay:1", environment: {DB_HOST: "${DB_HOST}"}}
END
printf 'set -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo DB_HOST=old.example.org > live.env
commit
echo DB_HOST=new.example.org > live.env
for format in human markdown html; do
    run diff HEAD --format $format; out=$(sed -E 's,</?(del|ins|span)[^>]*>,,g' <<< "$out")
    says 'old.example.org → new.example.org[^~]*from live.env'
    says 'front and relay.{0,30}will restart with downtime.*api.{0,30}will restart one task at a time'
done
