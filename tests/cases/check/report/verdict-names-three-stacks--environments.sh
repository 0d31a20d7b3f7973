# Each environment counts as a stack. The finding names those that the verdict leaves out.
. "$LIB/lib.sh"
# Makes $out the verdict, which might be wrapped.
only_verdict() { out=$(sed -nE '/^(✓|✗|!|\?) /h; /^(✓|✗|!|\?) /!H; ${x;p}' <<< "$stdout"); }
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
for name in dev qa test staging production; do
    echo "docker --context $name stack deploy -c stack.yml shop" > "deploy-$name.sh"
done
commit
echo '    imgae: x' >> stack.yml
for command in 'check' 'check --new --changed' 'diff HEAD' 'plan' 'ports'; do
    # shellcheck disable=SC2086
    run $command; exits 1
    [[ $command != check* ]] || says 'applies to shop \(\w+, \w+, \w+, \w+ and \w+\)'
    only_verdict; says ' 2 more'
    named=$(grep -owE 'dev|qa|test|staging|production' <<< "$out" | sort -u | wc -l)
    [ "$named" = 3 ] || fail "the verdict of \`$last\` names $named environments"
done
