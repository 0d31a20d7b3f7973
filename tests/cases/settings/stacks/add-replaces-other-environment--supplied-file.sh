# A file that is only absent from this clone is no reason to replace its entry: Git ignores it, the settings or a script
# supply it, it has a sample, or it is outside the repository.
. "$LIB/lib.sh"
for name in stack staging; do echo 'services: {web: {image: "example/web:1.4"}}' | put $name.yml; done
echo private.yml > .gitignore
echo 'sops -d secrets.enc > decrypted.env' | put bin/unlock.sh
echo TAG=1 | tee staging.env > live.env.example
commit

keeps() {
    printf '[[stacks]]\nname = "shop"\n%b\n' "$1" > swarm-plan.toml
    local entry
    entry=$(cat swarm-plan.toml)
    shift
    run add "$@" shop
    says 'still there'
    [[ $(cat swarm-plan.toml) == "$entry"$'\n\n[[stacks]]'* ]] || fail "the entry has changed"
}
keeps 'files = ["stack.yml", "private.yml"]' -c stack.yml -c staging.yml
keeps 'files = ["stack.yml", "site.yml"]\ngiven-files = ["site.yml"]' -c stack.yml -c staging.yml
for file in decrypted.env live.env "$HOME/absent.env"; do
    keeps "files = [\"stack.yml\"]\nenv-files = [\"$file\"]" -c stack.yml --env-file staging.env
done
