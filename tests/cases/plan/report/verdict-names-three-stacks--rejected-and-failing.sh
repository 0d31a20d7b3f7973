# The rejected stacks and those of the failing swarm share the three names, and a failing stack comes before its neighbors.
. "$LIB/lib.sh"
# Makes $out the verdict, which might be wrapped.
only_verdict() { out=$(sed -nE '/^(✓|✗|!|\?) /h; /^(✓|✗|!|\?) /!H; ${x;p}' <<< "$stdout"); }
for name in alpha bravo charlie delta xray zulu; do
    swarm=one
    [[ $name != xray && $name != zulu ]] || swarm=two
    printf '[[stacks]]\nname = "%s"\nfiles = ["%s.yml"]\nnodes = "%s.nodes.yml"\n' $name $name $swarm >> swarm-plan.toml
    printf 'nodes:\n  %s1: {role: manager}\n' $swarm > $swarm.nodes.yml
    printf 'services:\n  web:\n    image: example/web:1.4\n' > $name.yml
done
echo '    deploy: {placement: {constraints: [node.labels.disk == fast]}}' >> delta.yml
run plan; exits 1
only_verdict; says '^✗ delta, alpha, bravo and 1 more: '

echo '    imgae: x' | tee -a xray.yml >> zulu.yml
run plan; exits 1
only_verdict; says 'reject xray: .* also reject zulu; in delta and 3 more, '
