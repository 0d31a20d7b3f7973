# A mistake in the list of stacks is reported at its line.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put parts/web.yml
commit
refuses() {
    printf 'discover = false\n%s\n' "$1" > swarm-plan.toml
    for command in check plan 'diff HEAD'; do
        read -ra words <<< "$command"
        attempt "${words[@]}"; exits 2; says "$2"; says 'swarm-plan.toml:2'
    done
}
refuses 'stacks = [{ name = "*", files = ["prats/*.yml"] }]' 'no file matches `prats/\*.yml`'
refuses 'stacks = [{ name = "*", files = ["parts/web.yml"] }]' '`files` has none'
refuses 'stacks = [{ name = "*", files = ["parts/*.yml", "gone.yml"] }]' 'no file `gone.yml`'
refuses 'stacks = [{ name = "*", files = ["**/*.yml"] }]' 'more than one'
refuses 'stacks = [{ name = "web", files = ["parts/*.yml"] }]' 'one stack per file'
refuses 'stacks = [{ name = "web", files = [] }]' 'has no `files`'
refuses 'stacks = [{ name = "web", files = ["parts/web.yml"], rewritten-by = "" }]' 'is empty'
refuses 'placeholders = [""]' 'placeholder is empty'
refuses 'placeholders = ["..."]' 'no text other than'
