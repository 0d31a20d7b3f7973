# A comment in Latin-1 does not hide the password in a config.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services: {web: {image: "example/web:1.4", configs: [app]}}\nconfigs: {app: {file: ./app.conf}}\n' > stack.yml
printf '# K\xf6ln\npassword = Hh72kkQw91Xc\n' > app.conf
commit
run check; exits 1; says 'app.conf:2'; lacks Hh72kkQw91Xc
