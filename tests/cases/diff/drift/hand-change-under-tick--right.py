"""Values that change in Git, in the shell or in an ignored file are not manual changes."""
import os

from mocks import Engine, commit, put, run

STACK = """
services:
  till:
    image: example/till:1.0
    environment: {MODE: "${MODE:-slow}", SIZE: "${SIZE}"}
    deploy: {resources: {limits: {memory: 256M}}}
  mailer: {image: 'example/mailer:1.0', env_file: mailer.env}
"""
JOB = "diff --live shop --images=false --fail-on warning"
SCRIPT = ". ./size.env\nexport SIZE\ndocker stack deploy -c stack.yml shop\n"
put("deploy.sh", SCRIPT)
put(".gitignore", "mailer.env\n")
put("mailer.env", "QUEUE=new\n")
put("stack.yml", STACK)
Engine().deploy(STACK.replace("${MODE:-slow}", "fast").replace("${SIZE}", "2")
                .replace("env_file: mailer.env", "environment: [QUEUE=old]"))
for size in (1, 2, 3):
    put("size.env", f"SIZE={size}\n")
    commit()
put("stack.yml", STACK.replace("256M", "512M"))
commit()
run(JOB, MODE="faster").exits(0).lacks("by hand|manual")

os.rename("stack.yml", "shop.yml")
put("deploy.sh", SCRIPT.replace("stack.yml", "shop.yml"))
commit()
run(JOB, MODE="faster").exits(0).lacks("by hand|manual").says("till will restart")
