# The edit changes a value that is not known, and also leaves a syntax error.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
put deploy.sh <<'END'
export TAG=$(latest-release stable)
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/stable/beta/' deploy.sh
echo 'fi' >> deploy.sh
run check --new --changed; says 'syntax error in line 3'; lacks 'has changed'
run diff HEAD; says 'syntax error in line 3'; lacks 'has changed'
