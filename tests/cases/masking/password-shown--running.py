"""The passwords of a running service are hidden in a URL with punctuation, and where another field repeats them."""
from mocks import Engine, put, run

engine = Engine()
engine.deploy("""
services:
  api:
    image: example/api:1.0
    environment: {DATABASE_URL: "postgres://app:Kx9)Flurb7@db/app", API_TOKEN: misty-vostrik-spruce}
    command: [serve, misty-vostrik-spruce, "app:Tq2|Flurb8@tcp(db)/app"]
""")
put("stack.yml", "services: {api: {image: 'example/api:1.0'}}")
for command in ("export shop", "snapshot", "diff --live -c stack.yml shop", "diff --live -c stack.yml shop --format json"):
    run(command).exits(0).says("command|Args").lacks("flurb|vostrik")
