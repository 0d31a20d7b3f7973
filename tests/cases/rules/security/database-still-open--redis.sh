# The advice for a password works as printed, and protected mode admits only local clients.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    printf 'services:\n  cache:\n    image: redis:%s\n    ports: ["6379:6379"]\n    %s\n' "$1" "$2" > stack.yml
    COLUMNS=200 run check --select database-without-password
}
check_with 7.4 ''; exits 1; says '--requirepass'
check_with 7.4 "$(tr -s ' \n' ' ' <<< "$out" | grep -o "command: sh -c '[^']*'")"; exits 0
check_with 7.4 'command: redis-server --protected-mode yes'; exits 0
check_with 7.4 'command: redis-server --protected-mode no'; exits 1
check_with 6.2 'command: redis-server --protected-mode yes --bind 0.0.0.0'; exits 1
