"""In a terminal, `config` and `specs` hide the files of secrets, an ignored env file, and generated values from the shell."""
import base64

from mocks import commit, in_terminal, put, run

PASSWORD, KEY = "Xq7Lm2Vw9RtKp4Zc", "Hb4Ns8Dy3WfJu6Ea"
FILES = {"secret.txt": PASSWORD, "login.conf": f"user = ann\npassword = {PASSWORD}x\n", "site.conf": "workers = 4\n"}
SHELL = {"JOIN_ID": KEY, "REGION": "southwest", "TAG": "9f3a6c1e0b7d4c21"}
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put(".gitignore", "secret.txt\n.env\n")
put(".env", "DOOR=4711\nINVITE=walnut harbor\n")
put("stack.yml", """
services:
  web:
    image: example/web:${TAG}
    command: [serve, "${JOIN_ID}", "${REGION}"]
    env_file: [.env]
    secrets: [signing]
    configs: [login, site]
secrets:
  signing: {file: ./secret.txt}
configs:
  login: {file: ./login.conf}
  site: {file: ./site.conf}
""")
for name, content in FILES.items():
    put(name, content)
commit()
secret, login, site = (base64.b64encode(it.encode()).decode() for it in FILES.values())

for command in ("config", "specs"):
    shown = in_terminal(command, **SHELL).exits(0).says("DOOR").says("southwest").says("9f3a6c1e0b7d4c21")
    shown.hides(KEY, "4711", "walnut", secret, login).lacks(r"\*{4}")
# Piped `config` is deployed, unlike `specs`.
for command in ("config", "specs --show-secrets"):
    run(command, **SHELL).says(KEY).says("4711").says("walnut harbor")
in_terminal("specs", **SHELL).says(site)
in_terminal("specs --show-secrets", **SHELL).says(secret)
run("specs", **SHELL).says(site).hides(KEY, "4711", "walnut", secret, login)
