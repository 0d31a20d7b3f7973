"""In a terminal, `specs` masks a label called `Data` and the key of a sysctl like any other text."""
from mocks import in_terminal
from past import new_repository, release

new_repository()
release("""services:
  web:
    image: example/web:1.4
    labels: {Data: "postgres://ann:otter@db/shop"}
    environment: {DB_PASSWORD: "${DB_PASSWORD}"}
    sysctls: ["${DB_PASSWORD}=1"]
""")
in_terminal("specs", DB_PASSWORD="a$b#1").says("Sysctls").hides("otter", "b#1")
