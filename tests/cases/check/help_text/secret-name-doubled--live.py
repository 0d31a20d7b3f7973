# A secret that a running service uses is taken. One that the user has only just created for the help keeps its name.
from mocks import Engine, commit, put, run

engine = Engine()
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", 'services: {postgres: {image: "postgres:17", environment: {POSTGRES_PASSWORD: Hn4rXw72mQzc}}}\n')
commit()

engine.add_secret("shop_postgres_password")
run("check --live --images=false").says("create the secret .shop_postgres_password.")

engine.deploy(
    'services: {web: {image: "example/web:1.4", secrets: [shop_postgres_password]}}\n'
    "secrets: {shop_postgres_password: {external: true}}\n",
    stack="blog",
)
run("check --live --images=false").says("create the secret .shop_postgres_postgres_password.")
