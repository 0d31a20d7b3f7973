# Docker rejects both sides. A new image would restart `web`, so no warning says that it keeps its old mounted file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: [settings.env]
    volumes: [./site.conf:/etc/web/site.conf:ro]
END
echo 'workers 2' > site.conf
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
echo 'workers 4' > site.conf
run diff HEAD; exits 1; says 'web would restart'; lacks mounted-config-changed

# Without that edit, it does keep the file.
git checkout -q stack.yml
run diff HEAD; says mounted-config-changed; lacks 'web would restart'
