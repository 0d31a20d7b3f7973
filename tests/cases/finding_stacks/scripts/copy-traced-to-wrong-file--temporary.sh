# Each stack is copied to a temporary file just before its deploy, so each deploy gets its own file.
. "$LIB/lib.sh"
for name in wiki blog; do
    printf 'services:\n  %s:\n    image: example/%s:1.4\n' "$name" "$name" | put "stacks/$name.yml"
done
finds_both() {
    run check --format json
    holds 'sorted((it["name"], it["files"]) for it in report["stacks"]) == [(it, [f"stacks/{it}.yml"]) for it in ("blog", "wiki")]'
}

put deploy.sh <<'END'
deploy() {
    copy=$(mktemp)
    cp "stacks/$1.yml" "$copy"
    docker stack deploy -c "$copy" "$1"
}
deploy wiki
deploy blog
END
commit
finds_both

put deploy.sh <<'END'
for name in wiki blog; do
    sed s/1.4/1.5/ "stacks/$name.yml" > /tmp/current.yml
    docker stack deploy -c /tmp/current.yml "$name"
done
END
finds_both

put deploy.sh <<'END'
directory=$(mktemp -d)
cp "stacks/$1.yml" "$directory/stack.yml"
docker stack deploy -c "$directory/stack.yml" "$1"
END
echo './deploy.sh wiki' > wiki.sh
echo './deploy.sh blog' > blog.sh
commit
finds_both
