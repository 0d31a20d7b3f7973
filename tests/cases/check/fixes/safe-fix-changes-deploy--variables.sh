# Docker rejects these keys only for some values of a variable. With other values, it uses them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh

keeps() {
    printf 'services:\n  web:\n    image: example/web:1.0\n    %s\n' "$1" > stack.yml
    run check --fix --strict --show info; says 'fixed nothing; 1 more'
}
keeps "deploy: {mode: '\${MODE:-global}', replicas: 3}"
MODE=global keeps "deploy: {mode: '\${MODE:-replicated}', replicas: 3}"
MODE=global keeps "deploy: {mode: '\${MODE}', replicas: 3}"
keeps "deploy: {mode: '\${MODE:-replicated-job}', update_config: {parallelism: 2}}"
keeps "healthcheck: {disable: '\${OFF:-true}', test: [CMD, /alive]}"
keeps "dns: ['\${ONE:-10.0.0.1}', '\${OTHER:-10.0.0.1}']"

echo "services: {web: {image: 'example/web:\${TAG:-1.0}', deploy: {mode: global, replicas: 3}}}" > stack.yml
run check --fix; says 'fixed 1 problem'
