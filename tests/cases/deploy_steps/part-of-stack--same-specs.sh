# Docker reads the part from another directory, and interpolates it again.
. "$LIB/lib.sh"
put deploy/stack.yml <<'END'
version: "3.3"
services:
  api:
    image: example/api:${TAG}
    command: [sh, -c, 'echo $$HOME ${LEVEL:-info}']
    env_file: api.env
    configs: [site]
    depends_on: [db]
    ulimits: {core: 0}
  db: {image: "postgres:17", environment: {ZONE: "${ZONE}"}}
configs: {site: {file: ./site.conf}}
END
echo 'PRICE=a$b' > deploy/api.env
echo 'listen 80' > deploy/site.conf
TAG=1 run specs -c deploy/stack.yml shop --show-secrets; echo "$stdout" > whole.json
TAG=1 run config -c deploy/stack.yml shop --only api; exits 0; echo "$stdout" > part.txt
run specs -c - shop --show-secrets < part.txt
holds 'report["services"] == {"api": json.load(open("whole.json"))["services"]["api"]}'
holds 'report["configs"] == json.load(open("whole.json"))["configs"]'
TAG=1 attempt config -c deploy/stack.yml shop --only apii; exits 2; says 'did you mean `api`'
TAG=1 run config -c deploy/stack.yml shop --only api,shop_db; exits 1; says ZONE
[ -z "$stdout" ] || fail 'a stack with an unset variable is printed'
TAG=1 ZONE= run config -c deploy/stack.yml shop --only api,db; exits 0
