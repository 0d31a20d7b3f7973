# A baseline has nothing of a password, so it is the same for any. The hook still sees that the password is another.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", environment: [SMTP_PASSWORD=k7Vq9tLm2Xw4]}}' > stack.yml
run check --format json; echo "$stdout" > base.json
echo 'baseline = "base.json"' > swarm-plan.toml
commit
sed -i s/1.4/1.5/ stack.yml
hook stack.yml; exits 0
git checkout -q stack.yml; sed -i s/k7Vq9tLm2Xw4/p3Zr8nBd5Ky1/ stack.yml
hook stack.yml; exits 1; says SMTP_PASSWORD
rm swarm-plan.toml
run check --format json
[ "$stdout" = "$(cat base.json)" ] || fail 'the report depends on the password'
