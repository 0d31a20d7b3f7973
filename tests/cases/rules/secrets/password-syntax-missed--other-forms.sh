# Each of these forms has a password, which no report may show.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  app:\n    image: example/app:1.4\n    %s\n' "$1" > stack.yml
    run check --format json
}
leaks() {
    check_with "$1"; holds 'any(it["rule"].startswith("secret-in-") for it in errors + warnings)'
    run check --show info; lacks 'Vq9tLm|2Xw4Zr'
}
leaks 'environment: {DSN: "Driver={ODBC Driver 18};Server=db;Uid=sa;Pwd={Vq9tLm;2Xw4Zr}"}'
leaks "environment: {DSN: \"Server=db;User Id=sa;Password='Vq9tLm;2Xw4Zr'\"}"
leaks "command: [mysql, -e, \"CREATE USER app IDENTIFIED BY 'Vq9tLm2Xw4Zr'\"]"
leaks "command: psql -c \"ALTER ROLE app WITH PASSWORD 'Vq9tLm2Xw4Zr'\""
leaks 'command: [--auth, Vq9tLm2Xw4Zr8Kd3]'
leaks 'environment: {UPSTREAM: "app:Vq9tLm2Xw4Zr@db:5432/shop"}'

for harmless in 'environment: {JWT_SECRET: not-in-use-secret-jwt-key}' 'command: [--auth, password]' \
    'environment: {CONTACT: "mailto:ann@example.org", BASE: "nginx:1.27@sha256:0123456789abcdef"}' \
    "command: [sh, -c, \"mysql -e \\\"CREATE USER app IDENTIFIED BY '\$\$DB_PASSWORD'\\\"\"]"; do
    check_with "$harmless"; holds 'report["stacks"] and not errors + warnings'
done
