"""A caller and its server can be in different stacks."""
from mocks import commit, put, run

NETWORK = "networks: {default: {name: inner, external: true}}\n"
SERVER = "services: {api: {image: 'example/api:1', environment: {PORT: 3000}}}\n" + NETWORK
CALLER = "services: {web: {image: 'example/web:1', environment: {API_URL: 'http://shop_api:3000'}}}\n" + NETWORK
put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n")
put("shop.yml", SERVER)
put("blog.yml", CALLER)
commit()

put("shop.yml", SERVER.replace("3000", "4000"))
run("diff HEAD").says("`blog_web` still uses 3000")
put("blog.yml", CALLER.replace("3000", "4000"))
run("diff HEAD").verdict("✓")
put("shop.yml", SERVER)
run("diff HEAD").says("`web` will use port 4000, but `api` still listens on 3000")
