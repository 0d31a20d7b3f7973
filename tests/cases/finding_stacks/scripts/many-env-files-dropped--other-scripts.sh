# Each of 40 customers is checked, also after conditions, in a function that an argument names, and through `envsubst`.
. "$LIB/customers.sh"
customers 40
sed -i 's/=2/=two/' customers/shop0040.env
finds_all() { run check --format json; holds 'len(report["stacks"]) == 40 and errors and "deploy.sh" not in str(report["not_checked"])'; }

sourcing_script <<'END'
if [ -n "$PRUNE" ]; then prune=--prune; fi
if [ -n "$LOGIN" ]; then auth=--with-registry-auth; fi
docker stack deploy $prune $auth -c stack.yml "$1"
END
finds_all

# Neither long env files nor a long script use up the work for the script.
for file in customers/*; do seq -f 'SETTING_%g=on' 80 >> "$file"; done
{ seq -f 'docker service logs shop_site%g' 300; echo "docker stack deploy -c stack.yml \"\$1\""; } | sourcing_script
finds_all

sourcing_script <<'END'
customer=$1
up() { docker stack deploy -c stack.yml "$customer"; }
"$2"
END
finds_all

sourcing_script <<'END'
envsubst < stack.yml > out.yml
docker stack deploy -c out.yml "$1"
END
finds_all
