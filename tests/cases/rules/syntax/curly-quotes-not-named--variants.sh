# Curly quotes are named wherever they make Docker reject a value, and not for another mistake in their line.
. "$LIB/lib.sh"
check_service() {
    printf 'services:\n  web:\n    image: nginx:1.28\n    %s\n' "$1" > stack.yml
    run check stack.yml; exits 1
}
# shellcheck disable=SC1112
for setting in 'deploy: {replicas: “2”}' 'ports: [‘80:80’]' 'stop_grace_period: „30s“' 'read_only: “true"' 'command: “echo a: b”' \
    'deploy: {placement: {constraints: [“node.role == manager”]}}' '“hostname”: web'; do
    check_service "$setting"; says 'curly quotes'
done

printf 'services:\n  web:\n    image: “nginx:1.28”\n' > stack.yml
run check stack.yml; exits 1; says 'curly quotes'

check_service 'lables: {title: “Shop”}'; says 'labels'; lacks 'curly'
