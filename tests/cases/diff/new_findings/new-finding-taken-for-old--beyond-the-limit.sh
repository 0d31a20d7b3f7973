# A rule lists only its first findings. One more among the counted ones is new too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
{ printf 'services:\n  web:\n    image: example/web:1.4\n    cap_add:\n'; seq -f '      - X%g' 1005; } > stack.yml
commit
run check --format short; says 'not listed'
sed -i 5d stack.yml
hook stack.yml; exits 0
echo '      - Y' >> stack.yml
hook stack.yml; exits 1
