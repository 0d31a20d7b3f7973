# Documentation, messages, commands for excluded files, and helpers whose callers give stacks are not listed as unchecked.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n' > "$1"; }
for name in shop blog wiki; do stack "$name.yml"; done
echo 'exclude = ["legacy/**", "generated/**"]' > swarm-plan.toml
put README.md <<'END'
```sh
docker stack deploy $OPTIONS NAME
```
END
put legacy/up.sh <<'END'
docker stack deploy $OPTIONS old
END
put forward.sh <<'END'
docker stack deploy "$@"
END
put library.sh <<'END'
release() { docker stack deploy -c "$1" "$2"; }
END
put sourced.sh <<'END'
docker stack deploy -c "$1" wiki
END
put notify.py <<'END'
print(f"docker stack deploy {name} failed")
END
put deploy.sh <<'END'
. ./library.sh
docker stack deploy --help | grep -q detach
./forward.sh -c shop.yml shop || die "docker stack deploy failed"
release blog.yml blog || notify docker stack deploy failed
. ./sourced.sh wiki.yml
docker stack deploy -c generated/stack.yml reports
END
commit
run check --format json
holds 'sorted(it["name"] for it in report["stacks"]) == ["blog", "shop", "wiki"]'
holds 'all(it["kind"] != "unread-parts" for it in report["not_checked"])'
