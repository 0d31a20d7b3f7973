# The report says that a secret is in the environment, although that is only info.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", environment: {DB_PASSWORD: "${DB_PASSWORD}"}}}' | put stack.yml
export DB_PASSWORD=Kx9-vTq27LmW
run check; exits 0; says 'inspect. will show DB_PASSWORD'; lacks Kx9
run check --ignore secret-from-variable; lacks DB_PASSWORD
