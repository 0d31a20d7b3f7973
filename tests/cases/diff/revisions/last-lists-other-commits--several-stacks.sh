# A commit that affects none of several stacks gets no row. One that takes the port of an unedited stack fails.
. "$LIB/lib.sh"
put deploy.sh <<'END'
echo 'Deploying'
docker stack deploy -c shop.yml shop
docker stack deploy -c blog.yml blog
END
put shop.yml <<'END'
services:
  web:
    image: example/shop:1.4
    ports: ["8080:80"]
END
put blog.yml <<'END'
services:
  web:
    image: example/blog:2.1
    ports: ["8081:80"]
END
commit 'Add both stacks'
sed -i s/shop:1.4/shop:1.5/ shop.yml; commit 'Release 1.5'
sed -i s/8081/8080/ blog.yml; commit 'Move the blog'
sed -i s/Deploying/Starting/ deploy.sh; commit 'Reword a message'
run diff --last 3 --format json
holds "[it['subject'] for it in report['commits']] == ['Move the blog', 'Release 1.5']"
run diff --last 3
says '✗ [0-9a-f]+ +Move the blog'; lacks 'Reword'
