# A change adds a warning to four stacks, and an error to the last one. The verdict names that one first.
. "$LIB/lib.sh"
# Makes $out the verdict, which might be wrapped.
only_verdict() { out=$(sed -nE '/^(✓|✗|!|\?) /h; /^(✓|✗|!|\?) /!H; ${x;p}' <<< "$stdout"); }
for name in a b c d e; do
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
    printf 'services:\n  web:\n    image: example/web:1.4\n' > "$name.yml"
done
commit
for name in a b c d; do echo '    privileged: true' >> "$name.yml"; done
echo '    imgae: x' >> e.yml
run check --new --changed; exits 1
only_verdict; says 'to e, a, b and 2 more'
