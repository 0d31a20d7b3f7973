# A commit edits only a file that a service mounts. Its tag is the commit, so it restarts and reads that file. The report says both, and not "no changes".
. "$LIB/lib.sh"
put deploy.sh <<'END'
export TAG=$(git rev-parse --short HEAD)
docker stack deploy -c stack.yml shop
END
put stack.yml <<'END'
services:
  api:
    image: example/api:${TAG}
    volumes: ["./prices.json:/app/prices.json:ro"]
END
echo '{"tea": 2}' > prices.json
echo 'Shop' > README.md
commit
echo '{"tea": 3}' > prices.json
commit
run diff HEAD~1; exits 0
says 'prices.json'; says 'api will restart'; lacks 'no changes'; verdict not ✓
