# The settings can name an old client. Its warning can be ignored, unlike the error of a new one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    image: example/web:1.5
END
for version in 26 '"20.10"' 20.10; do
    echo "docker = $version" > swarm-plan.toml
    run check; exits 0; says 'warning: key .image. is defined twice'
done
run plan; exits 0; says web
run check --ignore duplicate-key; verdict ✓; lacks 'always an error'
run check --ignore duplicate-key --docker 28; verdict ✗; says 'always an error'
attempt check --docker 19; exits 2; says '20 to 29'

sed -i '$s/$/  # swarm-plan: ignore[duplicate-key] Generated/' stack.yml
run check; verdict ✓
run check --docker 28; verdict ✗
