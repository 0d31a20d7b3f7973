# `*` can be a directory. An entry of its own and `exclude` win over it, and the settings apply only below their directory.
. "$LIB/lib.sh"
for it in ops/wiki ops/gate ops/trial ops/blog other; do echo 'services: {web: {image: "example/web:${TAG}"}}' | put $it/stack.yml; done
for it in wiki blog; do echo TAG=1.4 > ops/$it/live.env; done
put ops/swarm-plan.toml <<'END'
discover = false
exclude = ["trial/**"]
stacks = [
  { name = "*", files = ["*/stack.yml"], env-files = ["*/live.env"] },
  { name = "edge", files = ["gate/stack.yml"] },
]
END
commit
run check --format json; exits 0; holds 'sorted(it["name"] for it in report["stacks"]) == ["blog", "edge", "other", "wiki"]'
run config wiki; says 'web:1\.4'
git rm -qr ops/blog
run diff HEAD; says orphaned-service; says blog
