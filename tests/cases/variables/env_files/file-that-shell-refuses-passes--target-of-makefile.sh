# The hook names the line of the command that leaves a quote open.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
printf 'deploy:\n\tdocker stack deploy \\\n\t  -c stack.yml shop\n\techo "done"\n' > Makefile
commit
sed -i 's/"done"/"done/' Makefile
git add -A
run check --new --changed; says 'Makefile. has a syntax error in line 4'
