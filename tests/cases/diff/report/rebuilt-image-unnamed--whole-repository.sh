# With the context `.`, documents and the files of the deploy are no source. A restart in a row needs no caveat.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "registry.example.org/shop/api:main"}
  mailer: {image: "example/mailer:2.0"}
END
put deploy.sh <<'END'
docker build --push -t registry.example.org/shop/api:main .
docker stack deploy --with-registry-auth -c stack.yml shop
END
printf 'FROM python:3.13\nCOPY main.py /\n' | put Dockerfile
echo 'print(1)' | put main.py
commit

echo 'Opening hours' | put README.md
echo '# Run this on a manager.' >> deploy.sh
sed -i 's/mailer:2.0/mailer:2.1/' stack.yml
run diff HEAD; says 'mailer will restart'; lacks 'rebuilt'
echo 'print(2)' | put main.py
run diff HEAD; says 'If its image is rebuilt, api will restart'; verdict '✓ 1 service will restart'
hook main.py stack.yml; lacks 'rebuilt'

git checkout -q stack.yml
run diff HEAD --exit-code; exits 0; verdict '✓ no changes, unless the image of api is rebuilt'; once 'rebuilt'
sed -i 's/--with-registry-auth/& --resolve-image changed/' deploy.sh
commit
echo 'print(3)' | put main.py
run diff HEAD; verdict '✓ no changes'; lacks 'rebuilt'
