# `check` lists the commands that give no stack in one line, and keeps its verdict. The hook and `diff` name such a command
# only if its script changed.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n' > "$1"; }
stack stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put blog.sh <<'END'
docker stack deploy $OPTIONS blog
END
put wiki.sh <<'END'
docker stack deploy "$@"
END
commit
run check; verdict ✓; once 'deployed by'; says 'deployed by blog.sh:1 and (wiki.sh:1|1 more)'

sed -i s/1.4/1.5/ stack.yml
hook stack.yml; verdict ✓; lacks 'blog.sh|wiki.sh'
run diff HEAD; verdict ✓; lacks 'blog.sh|wiki.sh'

echo 'echo done' >> blog.sh
hook stack.yml blog.sh; verdict ✓; says blog.sh:1; lacks wiki.sh
run diff HEAD; verdict ✓; says blog.sh:1; lacks wiki.sh
