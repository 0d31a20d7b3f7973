# The repository builds the image, but its source takes the variable as it is.
. "$LIB/lib.sh"
put main.py <<< 'import os; key = os.environ["API_KEY"]'
put stack.yml <<'END'
services:
  api: {image: "registry.example.org/team/shop:1.0", environment: [API_KEY=/run/secrets/key], secrets: [key]}
secrets:
  key: {external: true}
END
printf 'docker build -t registry.example.org/team/shop:1.0 .\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
commit
run check --format json
holds 'any(it["rule"] == "secret-path-as-value" for it in warnings)'

echo 'key = open(key).read() if key.startswith("/run/secrets/") else key' >> main.py
run check --format json
holds 'all(it["rule"] != "secret-path-as-value" for it in findings)'
