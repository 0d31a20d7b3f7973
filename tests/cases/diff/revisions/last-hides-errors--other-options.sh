# Each of these mistakes is in the command line, and not in a commit.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit 'Release 1.5'
for option in --nodes --assume --settings -c; do
    attempt diff --last 1 "$option" nonsense; exits 2; says nonsense
done
