# Git lacks one version of the file, as in a partial clone. The commits around it get a row, and the list continues.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit 'Release 1.5'
sed -i s/web:1.5/web:1.6/ stack.yml; commit 'Release 1.6'
blob=$(git rev-parse HEAD:stack.yml)
sed -i s/web:1.6/web:1.7/ stack.yml; commit 'Release 1.7'
rm -f ".git/objects/${blob:0:2}/${blob:2}"
run diff --last 3; exits 0
says '\? [0-9a-f]{8} Release 1.7 Not checked: git cannot read'
says '\? [0-9a-f]{8} Release 1.6 Not checked: git cannot read'
says '✓ [0-9a-f]{8} Release 1.5'
