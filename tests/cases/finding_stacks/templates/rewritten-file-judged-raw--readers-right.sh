# A step that only reads, gets another file, comes later or is in another run excuses nothing.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    sidecars: [metrics]\n' | put stack.yml
deploy='docker stack deploy -c stack.yml shop'
echo 'mold stack.yml' > other.sh
while read -r script; do
    echo "$script" | tee deploy.sh
    run check; exits 1
done <<END
yamllint stack.yml; swarm-plan check stack.yml; scp stack.yml manager:; $deploy
yq .services stack.yml; $deploy
sed -i 's/1.4/1.5/' stack.yml; $deploy
mold other.yml; $deploy
$deploy; mold stack.yml
END
echo "mold stack.yml; $deploy" > deploy.sh
run check --strict; exits 1
run check -c stack.yml; exits 1
