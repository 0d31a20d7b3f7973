# A person who deploys by hand copies the sample first. A script does not, and neither does a commit that deletes the file.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    configs: [site]\nconfigs:\n  site: {file: site.conf}\n' > stack.yml
echo 'listen 80' | tee site.conf > site.conf.example
commit
git rm -q site.conf
run check --new; exits 1; says missing-file
commit
run check; exits 0; says 'Not checked.*site\.conf'
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
run check; exits 1; says missing-file
