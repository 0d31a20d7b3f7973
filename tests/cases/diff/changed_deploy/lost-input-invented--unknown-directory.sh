# An env file in a directory that only the deploy knows is not missing from the repository.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1"}}' | put stack.yml
put deploy.sh <<'END'
cd "$DEPLOY_PATH"
docker stack deploy -c stack.yml shop
END
commit
sed -i '1a set -a; . stack.env; set +a' deploy.sh
run diff HEAD; exits 0; lacks 'lost input|is missing'
hook deploy.sh; exits 0; lacks 'lost input|is missing'
sed -i 1d deploy.sh
run diff HEAD; says 'needs `stack.env`, which is missing'
