"""`watch` advises the restart of a server that has ended, and names its cost only if it has one."""
from mocks import Engine, run

for volumes in ("[]", "['files:/srv/files']"):
    engine = Engine()
    engine.deploy(f"""
services:
  web:
    image: nginx:1.27
    ports: ['80:80']
    volumes: {volumes}
    deploy: {{restart_policy: {{condition: on-failure}}}}
volumes: {{files: {{}}}}
""", running=False)
    engine.add_task("shop_web", "complete", "shutdown")
    result = run("watch shop --timeout 20s").says("--force shop_web")
    if volumes == "[]":
        result.lacks("first pin")
    else:
        result.says("first pin the service to the node that has .shop_files")
