# The first list renames one guess and drops another. That is no deploy, but an edit in the same commit is one.
. "$LIB/lib.sh"
put ledger/stack.yml <<'END'
services:
  db: {image: "postgres:16.4", volumes: ["data:/var/lib/postgresql/data"], environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}, secrets: [db]}
volumes: {data: {}}
secrets: {db: {external: true}}
END
echo 'services: {web: {image: "example/web:1.4"}}' | put trial/stack.yml
printf '```sh\ndocker stack deploy -c ledger/stack.yml demo\n```\n' > README.md
commit
for discover in true false; do
    printf 'discover = %s\nstacks = [{ name = "books", files = ["ledger/stack.yml"], prune = true }]\n' $discover > swarm-plan.toml
    git add -A
    run diff HEAD --exit-code; exits 0; says '^✓'
    hook swarm-plan.toml; exits 0; lacks 'warning|stack rm'
done
sed -i s/16.4/17.2/ ledger/stack.yml
run diff HEAD; says image-major-jump
sed -i s/17.2/16.4/ ledger/stack.yml; commit

sed -i 's/prune = true/&, rewritten-by = "expand"/' swarm-plan.toml
run diff HEAD --exit-code; exits 0; says '^✓'
sed -i s/books/accounts/ swarm-plan.toml
run diff HEAD; says 'data-left-behind|orphaned-service'
