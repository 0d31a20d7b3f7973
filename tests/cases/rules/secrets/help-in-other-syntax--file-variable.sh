# The suggested `_FILE` variable has the syntax of the entry that it replaces.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  db:\n    image: postgres:16.4\n    environment:\n      %s\n' "$1" > stack.yml
    run check stack.yml
}
check_with '- POSTGRES_PASSWORD=k7Vq9tYu63sK'; says 'POSTGRES_PASSWORD_FILE=/run/secrets/'
check_with 'POSTGRES_PASSWORD: k7Vq9tYu63sK'; says 'POSTGRES_PASSWORD_FILE: /run/secrets/'
