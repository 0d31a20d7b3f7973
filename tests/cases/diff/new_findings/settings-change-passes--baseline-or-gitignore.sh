# The base has its own baseline and its own `.gitignore`. What `check` gains by an edit of either is new.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", env_file: web.env, environment: [SMTP_PASSWORD=k7Vq9tLm2Xw4]}}' > stack.yml
echo web.env > .gitignore
commit
run check --format json; echo "$stdout" > base.json
echo 'baseline = "base.json"' > swarm-plan.toml
commit
run check; exits 0
for file in base.json .gitignore; do
    : > "$file"
    run check; exits 1
    hook "$file"; exits 1
    run diff HEAD --changed --fail-on error; exits 1
    git checkout -q "$file"
done
