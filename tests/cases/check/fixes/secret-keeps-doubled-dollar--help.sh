# Docker turns `$$` into `$` in a stack file, but not in an env file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'MAIL_PASSWORD=Hn3$$xcB82pLd' > api.env
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    env_file: api.env
    environment:
      DB_PASSWORD: Vq7$$mzT41kRw
END
commit
run check --format json
holds '{it["path"]: "a single `$`" in it["help"] for it in errors} == {"stack.yml": True, "api.env": False}'
