# The script writes a variable of its own environment to `.env`, so Docker gets that variable too.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:${TAG}\n' > stack.yml
put deploy.sh <<'END'
cat > .env <<EOF
TAG=${TAG}
EOF
docker stack deploy -c stack.yml shop
END
run check --format json; holds 'not errors and not warnings'
