# Line ends that Git normalizes, another work tree, and a stack in a submodule are no change.
. "$LIB/lib.sh"
git init -q -b main "$HOME/blog"
echo 'services: {blog: {image: "example/blog:1.0", deploy: {replicas: 2}}}' > "$HOME/blog/stack.yml"
(cd "$HOME/blog" && commit)
put stack.yml <<'END'
services: {web: {image: "example/web:1.0", configs: [site]}}
configs: {site: {file: ./site.ini}}
END
printf 'color = green\r\n' > site.ini
echo '*.ini text eol=lf' > .gitattributes
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog/stack.yml blog\n' > deploy.sh
git init -q -b main
git -c protocol.file.allow=always submodule -q add "$HOME/blog" blog
commit 2> /dev/null
git worktree add -q trees/next
run diff HEAD; exits 0; verdict '✓ no changes'
echo 'services: {blog: {imaeg: "example/blog:1.0"}}' > blog/stack.yml
(cd blog && commit)
git add blog
hook; exits 1; says imaeg
