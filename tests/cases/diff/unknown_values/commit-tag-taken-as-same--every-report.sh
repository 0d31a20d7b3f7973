# "No changes" names the value, and `-v` does in any case. The hook says nothing about code.
. "$LIB/hooks.sh"
shop
sed -i 's/1.4/${TAG}/' stack.yml
printf 'services:\n  wiki:\n    image: example/wiki:2.0\n' > wiki.yml
printf 'export TAG=$(git rev-parse HEAD)\ndocker stack deploy -c stack.yml shop\ndocker stack deploy -c wiki.yml wiki\n' > deploy.sh
commit
echo 'print(1)' > app.py; git add app.py
try_commit; exits 0; silent
run diff HEAD~ --exit-code; exits 0; says '^✓ no changes, unless TAG has changed \(see --was\) $'
run diff HEAD~ shop; says '^✓ no changes, unless TAG has changed \(see --was\) $'
run diff HEAD~ wiki; lacks TAG

mkdir "$HOME/reports"
run check --gate="$HOME/reports" --gate-base=HEAD~; exits 0; says 'unless TAG has changed'
[ ! -e "$HOME/reports/touched" ] || fail 'a commit of code would get a comment'

sed -i s/2.0/2.1/ wiki.yml
# The same script deploys both stacks, with a tag that is new in each commit.
run diff HEAD; says 'wiki will restart'; says 'In other stacks, 1 service will restart on every deploy, because TAG is the commit'
sed -i 's/:${TAG}/-next&/' stack.yml
run diff HEAD -v; says 'Not checked.*TAG'
