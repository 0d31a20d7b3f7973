# An edit that `git diff` doesn't show is how people keep real values out of Git. It is counted, but not printed.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo local.ini > .gitignore
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [skipped, assumed, linked]}
configs:
  skipped: {file: ./skipped.ini, name: skipped_v1}
  assumed: {file: ./assumed.ini, name: assumed_v1}
  linked: {file: ./linked.ini, name: linked_v1}
END
echo 'unlock = later' | tee skipped.ini assumed.ini > linked.ini
commit
git update-index --skip-worktree skipped.ini
git update-index --assume-unchanged assumed.ini
echo 'unlock = bilberry' | tee skipped.ini assumed.ini > local.ini
ln -sf local.ini linked.ini
sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v --show all; says 'skipped.ini: 1 line not shown'; says 'assumed.ini: 1 line not shown'; lacks bilberry
