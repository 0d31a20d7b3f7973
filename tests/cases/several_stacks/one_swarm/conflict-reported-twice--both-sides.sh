# A conflict between two stacks is one finding that names the other side. Each stack alone still has it.
. "$LIB/lib.sh"
for name in blog shop; do put $name.yml <<END
services:
  web:
    image: example/$name:1.4
    ports: ["8080:80", "8443:443"]
    networks: [edge]
networks:
  edge: {external: true}
END
done
printf 'docker stack deploy -c blog.yml blog\ndocker stack deploy -c shop.yml shop\n' | put deploy.sh
run check --format json; exits 1
holds 'len(errors) == 2 and all("shop_web" in it["message"] for it in errors)'
holds '[it["severity"] for it in findings if it["rule"] == "alias-conflict"] == ["info"]'
run check -s shop --format json; exits 1
holds 'len(errors) == 2 and all("blog_web" in it["message"] for it in errors)'
