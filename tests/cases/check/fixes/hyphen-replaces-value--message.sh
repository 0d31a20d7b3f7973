# The finding names the value that Docker deploys.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo "services: {api: {image: 'example/api:1.0', environment: {ENCRYPTION_KEY: '\${ENCRYPTION_KEY:?use pwgen -s 40}'}}}" > stack.yml
ENCRYPTION_KEY=Kx9-vTq27LmW run check; exits 1; says 'use .s 40. instead of .ENCRYPTION_KEY., even if'; says 'stored data'
