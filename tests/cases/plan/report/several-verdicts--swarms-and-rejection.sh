# A report has one verdict, however many swarms it covers, and also if Docker rejects a stack.
. "$LIB/lib.sh"
for name in blog shop wiki; do
    echo "services: {web: {image: 'example/$name:1.4', ports: ['80:80']}}" | put $name.yml
    echo "nodes: {${name}1: {role: manager}, ${name}2: {}}" | put $name-nodes.yml
    printf '[[stacks]]\nname = "%s"\nfiles = ["%s.yml"]\nnodes = "%s-nodes.yml"\n' $name $name $name >> swarm-plan.toml
done

# ends_with PATTERN: the last line is the only verdict, and matches.
ends_with() {
    [ "$(grep -cE '^(✓|✗|!|\?) ' <<< "$out")" = 1 ] || fail "\`$last\` does not have exactly one verdict"
    tail -n 1 <<< "$stdout" | grep -qE -- "$1" || fail "\`$last\` does not end with /$1/"
}
run plan; exits 0; ends_with '^✓ 3 swarms: all 3 tasks can run; updates interrupt web '; once 'For the swarm that runs wiki:'
run ports; exits 0; ends_with '^✓ .*80/tcp'

echo "services: {web: {image: 'example/wiki:1.4', replica: 2, prots: []}}" | put wiki.yml
for command in plan ports 'plan --maintenance'; do
    # shellcheck disable=SC2086 # The command has several words.
    run $command
    exits 1; ends_with '^✗ Docker will reject wiki'; once 'rule: unknown-key'; lacks 'swarm that runs wiki'
    # shellcheck disable=SC2086
    run $command --format markdown
    exits 1; [[ $stdout == '### ❌ Docker will reject wiki'* ]] || fail "\`$last\` does not start with its verdict"
    [ "$(grep -c '^### ' <<< "$stdout")" = 1 ] || fail "\`$last\` has several verdicts"
done
run plan -v; says replica; says prots
run plan wiki; exits 1; ends_with '^✗ Docker will reject wiki: .*replica'
run plan --format html; exits 1; says '"text":"Docker will reject wiki'
run plan --format json; exits 1; holds 'report["stack"] == "blog" and len(report["other_swarms"]) == 1'
