# The Makefile still calls the script by its old name.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'deploy:\n\tsh ./deploy.sh\n' > Makefile
commit
git mv deploy.sh release.sh
hook release.sh; says 'deploy\.sh'; lacks '✓'
sed -i s/deploy.sh/release.sh/ Makefile; git add -A
hook Makefile release.sh; exits 0; lacks 'lost'
