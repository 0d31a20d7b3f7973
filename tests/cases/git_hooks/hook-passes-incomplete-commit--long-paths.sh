# The removed file is named in full, although it does not fit on one line with its script.
. "$LIB/lib.sh"
file=infrastructure/databases/postgres/docker-stack.yml script=infrastructure/scripts/deploy-the-databases.sh
echo 'services: {web: {image: "example/web:1.0"}}' | put "$file"
echo "docker stack deploy -c $file shop" | put "$script"
commit
git rm -q "$file"
hook; exits 1; says "deploys .$file., which is missing --> $script:1"
