"""A finding quotes a value from the shell only if it reads as plain words."""
from mocks import commit, put, run

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", 'services: {web: {image: "example/web:1.4", deploy: {mode: "${MODE}"}}}\n')
commit()
for form in ("human", "json", "sarif"):
    run(f"check --format {form}", MODE="Hb4Ns8Dy3WfJu6Ea").exits(1).says("mode").hides("Hb4Ns8Dy3")
    run(f"check --format {form}", MODE="several").exits(1).says("several")
