# A change that breaks the command fails, without showing the rest of the line. A comment can ignore a spare command.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml

echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
echo 'SEED=Vq9tLm2Xw4 docker stack deploy -e OTHER=Kx7pRn3Zb8 -c stack.yml shop' > deploy.sh
git add -A
hook deploy.sh; exits 1; says deploy-command-refused; lacks 'Vq9tLm2Xw4|Kx7pRn3Zb8'
run diff HEAD; exits 1; says 'no option .-e.'

git reset -q --hard
echo 'docker stack deploy --build -c stack.yml shop' > old.sh
commit
run check --format json; holds 'not errors and [it["path"] for it in warnings] == ["old.sh"]'
sed -i '1i# swarm-plan: ignore[deploy-command-refused] a wrapper removes the option' old.sh
run check --format json; holds 'report["stacks"] and not errors + warnings'
