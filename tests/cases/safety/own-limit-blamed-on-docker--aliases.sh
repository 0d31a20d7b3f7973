# Aliases repeat more text than we expand. Docker has no such limit, so no command says that it will reject the file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack() {
    printf 'x-text: &text %0100000d\nx-copies:\n' 0 | tr 0 x
    for _ in $(seq "$1"); do echo '  - *text'; done
    printf 'services:\n  site:\n    image: example/site:1.4\n'
}
stack 20 > stack.yml
commit
run check; verdict ✓

stack 200 > stack.yml
for command in check plan config 'diff HEAD'; do
    read -ra words <<< "$command"
    attempt "${words[@]}"; exits 2; says 'stack.yml: aliases repeat more than 16 MiB'; lacks 'reject'
done
