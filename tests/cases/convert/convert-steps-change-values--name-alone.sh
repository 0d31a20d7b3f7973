# A variable that `environment` only names comes from `.env` too.
. "$LIB/convert.sh"
echo 'services: {api: {image: "example/api:1.0", environment: [LEVEL]}}' > compose.yml
echo LEVEL=3 > .env
converts 0; says 'swarm-plan convert -- docker stack deploy'
