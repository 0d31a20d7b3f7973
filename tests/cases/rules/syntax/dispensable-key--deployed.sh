# A deployed stack evidently runs without the option. An author who adds it does not know that yet.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.27\n' | put stack.yml
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
commit
echo '    security_opt: ["no-new-privileges:true"]' >> stack.yml
run check --format json; holds 'not warnings'
mkdir ../other; cp stack.yml ../other
run check -c ../other/stack.yml; says 'warning.*security_opt'
run check --changed stack.yml; says 'warning.*security_opt'
run diff --git main; verdict '!'; says security_opt
commit
sed -i s/1.27/1.28/ stack.yml
run check --changed stack.yml; lacks security_opt
run diff --git main; lacks security_opt
