# The script is the same in both revisions, but a file that it reads is not.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:1.27"}}'
put names.txt <<< 'shop'
put deploy.sh <<< 'while read -r name; do docker stack deploy -c stack.yml "$name"; done < names.txt'
commit
echo blog >> names.txt
run diff --git HEAD --format json
holds 'outcomes["blog_web"] == "create" and outcomes.get("shop_web", "none") != "create"'
