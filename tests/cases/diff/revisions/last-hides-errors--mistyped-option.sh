# `diff --last` reports an env file that does not exist, as `diff` does, instead of saying that no commit changes a stack.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      LEVEL: info
    ports:
      - "8080:80"
    deploy:
      replicas: 2
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml; commit Release
run diff --last 3; says Release
attempt diff --last 3 --env-file prd.env; exits 2; says 'prd\.env'
