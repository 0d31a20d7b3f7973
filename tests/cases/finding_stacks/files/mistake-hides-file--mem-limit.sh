# With `mem_limit`, the stack resembles a Compose file. Once it is committed, `check` must still give no tick.
. "$LIB/lib.sh"
put stacks/blog.yml <<'END'
services:
  blog:
    image: example/blog:1.4
    networks: [edge]
    deploy:
      placement: {constraints: [node.role == manager]}
networks:
  edge: {external: true}
END
put stacks/wiki.yml <<'END'
services:
  wiki:
    image: example/wiki:1.4
    networks: [edge]
    deploy:
      replicas: 2
networks:
  edge: {external: true}
END
commit
run check
exits 0
put stacks/wiki.yml <<'END'
services:
  wiki:
    image: example/wiki:1.4
    networks: [edge]
    mem_limit: 512m
    deploy:
      replicas: 2
networks:
  edge: {external: true}
END
git add -A
hook stacks/wiki.yml
exits 1
commit
run check
says wiki
verdict not ✓
says 'swarm-plan add -c stacks/wiki.yml NAME'
echo 'exclude = ["stacks/wiki.yml"]' | put swarm-plan.toml
run check
verdict ✓
