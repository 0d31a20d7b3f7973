"""In a terminal, `config --env-file` still shows a plain word of that file. Its piped output is deployed, and has every value."""
from mocks import commit, in_terminal, put, run

put(".gitignore", ".env\n")
put(".env", "STRIPE=Xq7Lm2Vw9RtKp4ZcHb4Ns8Dy\nTITLE=corner\n")
put("stack.yml", """
    services:
      api:
        image: example/api:1.4
        environment: {STRIPE: "${STRIPE}", TITLE: "${TITLE}"}
""")
commit()
in_terminal("config -c stack.yml --env-file .env").exits(0).says("corner")
run("config -c stack.yml --env-file .env").exits(0).says("Xq7Lm2Vw9RtKp4ZcHb4Ns8Dy").says("corner")
