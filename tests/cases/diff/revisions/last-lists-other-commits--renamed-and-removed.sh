# The search follows a stack file to its old name, and finds a stack that no longer exists.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put blog.yml <<'END'
services:
  web:
    image: example/web:1.4
END
echo 'docker stack deploy -c blog.yml blog' > blog.sh
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit 'Release 1.5'
sed -i s/web:1.4/web:2.0/ blog.yml; commit 'Update the blog'
git rm -q blog.yml blog.sh; commit 'Close the blog'
git mv stack.yml shop.yml; sed -i s/stack.yml/shop.yml/ deploy.sh; commit 'Rename the file'
echo 'level: info' > app.yml; commit 'Configure the application'
sed -i 's/shop$/store/' deploy.sh; commit 'Rename the stack'
run diff --last 9
says 'Rename the stack.*Close the blog.*Update the blog.*Release 1.5'; lacks 'Configure'; says 'but 2 were risky'
