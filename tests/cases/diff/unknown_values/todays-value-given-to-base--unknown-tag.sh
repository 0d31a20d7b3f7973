# The hook does not have TAG. An edited config or secret with it in its name is still a new version, and no warning.
. "$LIB/hooks.sh"
for kind in configs secrets; do
    shop
    printf '    %s: [ca]\n%s: {ca: {name: "ca_${TAG}", file: ca.crt}}\n' $kind $kind >> stack.yml
    echo one > ca.crt
    commit
    echo two > ca.crt
    run diff main --fail-on warning; exits 0; verdict ✓; says 'web will restart'
    hook ca.crt; says '✓'
done
