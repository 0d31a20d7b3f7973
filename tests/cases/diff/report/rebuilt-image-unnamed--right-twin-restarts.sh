# Two stacks come from one file, and a row says that api restarts in one. It is not named again for its rebuilt image.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: registry.example.org/shop/api:latest
    environment: {LEVEL: "${LEVEL}"}
END
put deploy.sh <<'END'
docker build -t registry.example.org/shop/api:latest api
docker push registry.example.org/shop/api:latest
LEVEL=info docker stack deploy -c stack.yml north
LEVEL=warn docker stack deploy -c stack.yml south
END
printf 'FROM python:3.13\nCOPY main.py /\n' | put api/Dockerfile
echo 'print(1)' > api/main.py
commit
echo 'print(2)' > api/main.py
run diff HEAD; says rebuilt
sed -i s/=info/=debug/ deploy.sh
run diff HEAD; says 'api will restart'; lacks rebuilt
