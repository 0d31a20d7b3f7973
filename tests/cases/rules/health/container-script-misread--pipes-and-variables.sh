# Only a pipe runs a download, and a variable of the shell can be any option.
. "$LIB/lib.sh"
check_with() {
    echo "services: {cache: {image: 'redis:7.4', ports: ['6379:6379'], command: [sh, -c, '$1']}}" > stack.yml
    run check stack.yml
}
check_with 'curl -f https://example.org/up || sh /fallback.sh'; lacks curl-pipe-shell
check_with 'echo "never curl this | sh"'; lacks curl-pipe-shell
check_with '/usr/bin/curl https://example.org/setup | sudo -E bash -s now'; says curl-pipe-shell
check_with 'exec redis-server $$OPTIONS'; lacks database-without-password
check_with 'exec docker-entrypoint.sh redis-server'; says database-without-password
