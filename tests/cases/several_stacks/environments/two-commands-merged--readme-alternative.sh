# A README offers two ways to deploy. Docker refuses the output of Compose, but the stack is fine.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:1.4", ports: ["8100:8000"]}}' > stack.yml
put README.md <<'END'
Run `docker stack deploy -c stack.yml shop`. Or:

```sh
docker compose -f stack.yml config | docker stack deploy -c - shop
```
END
commit
run check --format json; holds 'len(report["stacks"]) == 1 and not errors'
