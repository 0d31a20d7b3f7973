# If there are several swarms and nothing says how to reach one, no suggested command goes to the current context.
. "$LIB/lib.sh"
printf 'services:\n  web: {image: "example/web:${TAG}"}\n  mail: {image: "example/mail:1"}\n' > stack.yml
echo TAG=1.4 | tee staging.env > production.env
remove_mail() {
    commit
    sed -i /mail/d stack.yml
    run diff HEAD --show steps; lacks 'docker (service rm|stack deploy -c)'
    git checkout -q stack.yml
}

put swarm-plan.toml <<'END'
discover = false
stacks = [
  { name = "shop", files = ["stack.yml"], env-files = ["staging.env"] },
  { name = "shop", files = ["stack.yml"], env-files = ["production.env"] },
]
END
remove_mail; says 'docker --context CONTEXT service rm shop_mail'

# The entry for staging must not take the context of the only script.
sed -i /discover/d swarm-plan.toml
echo 'set -a; . ./production.env; docker --context production stack deploy -c stack.yml shop' > deploy.sh
remove_mail; says 'context CONTEXT service rm'

rm swarm-plan.toml
printf 'ssh %s docker stack deploy -c stack.yml shop\n' alder birch > deploy.sh
remove_mail; says 'docker -H ssh://HOST service rm shop_mail'
