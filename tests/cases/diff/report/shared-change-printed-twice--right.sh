# Equal edits in two files share a section. Different edits do not, even if their stacks have a common file.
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
run diff --git HEAD; exits 0
for name in prod staging; do says "$name.yml. ↻ web will restart with downtime ~ environment: $name=old → new"; done
says 'blog \(blog.yml\) and wiki \(wiki.yml\) ↻ web will restart'; once '1.4 → 1.5'
