# Only `build` suggests that the new file is for Compose, so the hook cannot vouch for it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put deploy/shop.yml
echo 'docker stack deploy -c deploy/shop.yml shop' > deploy.sh
commit
add() { git clean -fdq; printf 'services:\n  wiki:\n    build: .\n' | put "$1"; }
for file in deploy/wiki.yml deploy/docker-stack-wiki.yml; do
    add "$file"
    hook "$file"; exits 0; verdict '?'; says "$file was not checked"
done
for file in deploy/compose.wiki.yml deploy/wiki.dev.yml tools/wiki/services.yml; do
    add "$file"
    run diff HEAD; verdict ✓
done
