# Equal edits in two files share a block. Different edits do not, even if their stacks have a common file.
. "$LIB/lib.sh"
for name in blog wiki base; do printf 'services:\n  web:\n    image: example/web:1.4\n' > $name.yml; done
for name in prod staging; do printf 'services:\n  web:\n    environment: {%s: old}\n' $name > $name.yml; done
put deploy.sh <<'END'
docker stack deploy -c blog.yml blog
docker stack deploy -c wiki.yml wiki
docker stack deploy -c base.yml -c prod.yml prod
docker stack deploy -c base.yml -c staging.yml staging
END
commit
sed -i 's/1.4/1.5/' blog.yml wiki.yml; sed -i 's/old/new/' prod.yml staging.yml
run diff --git HEAD --show all; exits 0; lacks '\) and '
for name in prod staging; do says "restart ${name}_web 1 task, with downtime env $name old → new $name.yml:3"; done
says 'restart blog_web, wiki_web 1 task, with downtime image example/web:1.4 → 1.5 blog.yml:3 and 1 more'
