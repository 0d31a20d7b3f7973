# The command can show the standalone server of Next.js. An image that we cannot read might set HOSTNAME itself.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    echo "services: {web: {$1, healthcheck: {test: 'wget -qO- http://127.0.0.1:3000/'}}}" > stack.yml
    run check --select healthcheck-localhost --format short
}
server='command: node /app/.next/standalone/server.js'
check_with "image: 'node:22-alpine', $server"; says 'warning: .*Next\.js'
check_with "image: 'example/web:1.0', $server"; says 'info: .*Next\.js'

printf 'FROM node:22-alpine\nCOPY .next/standalone ./\nCMD ["node", "server"]\n' > Dockerfile
check_with "image: 'example/web:1.0', build: ."; says 'warning: .*Next\.js'

echo "services: {web: {image: 'node:22-alpine', command: node server.js, healthcheck: {test: 'wget -qO- 127.0.0.1'}}}" > stack.yml
run check --select healthcheck-localhost; verdict ✓; lacks 'Next\.js'
