"""The rules also leave out the Docker API of a stack that runs, but has no file here."""
from mocks import Engine, put, run

engine = Engine()
engine.deploy("services: {api: {image: 'example/socket:1', ports: ['2375:2375', '443:443']}}", "tools")
put("stack.yml", "services: {web: {image: 'example/web:1.0', ports: ['80:80']}}")
result = run("ports --live -c stack.yml shop --as terraform-hetzner").exits(0)
result.says('port = "80"').says('port = "443"').lacks('port = "2375"').says("leave out 2375/tcp")
