# A standalone Next.js server listens on HOSTNAME, which Docker sets to the name of the container.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    printf 'FROM node:22-alpine\nCOPY .next/standalone ./\nCMD ["node", "server.js"]\n%s\n' "$1" > Dockerfile
    put stack.yml <<END
services:
  web:
    image: example/web:1.0.0
    build: .
    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1:3000/"]}
    $2
END
    run check
}
check_with '' ''; says 'warning: .*Next\.js.*HOSTNAME: 0\.0\.0\.0'
check_with '' 'environment: {HOSTNAME: 0.0.0.0}'; verdict ✓
check_with '' 'command: npm start'; verdict ✓
check_with 'CMD HOSTNAME=0.0.0.0 node server.js' ''; verdict ✓
check_with 'ENTRYPOINT ["./start.sh"]' ''; verdict ✓
