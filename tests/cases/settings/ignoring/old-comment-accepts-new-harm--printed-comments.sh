# Each printed comment accepts its harm, and not the next one on the same line.
. "$LIB/hooks.sh"
shop_with_database
echo '    deploy: {placement: {constraints: [node.hostname == w1]}}' >> stack.yml
echo 'nodes: {w1: {role: manager}, w2: {}, w3: {}}' > nodes.yml
commit

# accept EDIT NAME: the edit fails until the comment with this name is above the service.
accept() {
    sed -i "$1" stack.yml
    run diff HEAD --fail-on warning; exits 1; says "ignore\[$2\]"
    hook --fail-on warning; exits 1; says "ignore\[$2\]"
    sed -i "s|^  db:|  # swarm-plan: ignore[$2] planned\n&|" stack.yml
    run diff HEAD --fail-on warning; exits 0; lacks 'ignored by a comment:'
    commit
}
accept s/15.8/16.4/ 'image-major-jump: 16'
accept s/16.4/17.2/ 'image-major-jump: 17'
accept s/17.2/16.4/ 'image-major-jump: 17-to-16'
accept 's/== w1/== w2/' 'data-left-behind: w2'
accept 's/== w2/== w3/' 'data-left-behind: w3'
accept 's/"data:/"data2:/' 'data-left-behind: data'
accept 's/"data2:/"data3:/' 'data-left-behind: data2'
run check; lacks 'ignore'

# A comment can also have the full name, as the message has it.
sed -i 's/: data2]/: shop_data2]/' stack.yml
run diff HEAD~ --fail-on warning; exits 0

sed -i 's/image-major-jump: 16/image-mayor-jump: 16/' stack.yml
run check --fix --unsafe-fixes
grep -q 'image-major-jump: 16]' stack.yml || fail 'the correction of the rule loses the version'
