# The log names what discovery read and chose, Git's commands with their errors, and the phases. The report stays the same.
. "$LIB/lib.sh"
printf 'export COLOR=turquoise\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", environment: ["COLOR=${COLOR}"]}}' > stack.yml
commit
sed -i s/1.4/1.5/ stack.yml
run diff HEAD; lacks 'debug:'
report=$stdout

export SWARM_PLAN_LOG=debug
run diff HEAD; exits 0
[ "$stdout" = "$report" ] || fail "the log changes the report"
says 'debug: discovery reads deploy.sh'
says 'discovery chooses stack.yml, because [^:]*deploy.sh'
says 'git [^:]* cat-file --batch: started'
says 'discovery took [0-9]+ ms'
says 'the command took [0-9]+ ms'
lacks turquoise

echo broken > .git/index
attempt diff HEAD; exits 2; says 'git says: [^:]*: .*index'
