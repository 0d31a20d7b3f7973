"""In a terminal, `config --env-file` masks a generated key of an ignored file, although its name is harmless."""
from mocks import commit, in_terminal, put

put(".gitignore", ".env\n")
put(".env", "STRIPE=Xq7Lm2Vw9RtKp4ZcHb4Ns8Dy\nTITLE=corner\n")
put("stack.yml", """
    services:
      api:
        image: example/api:1.4
        environment: {STRIPE: "${STRIPE}", TITLE: "${TITLE}"}
""")
commit()
in_terminal("config -c stack.yml --env-file .env").exits(0).says("example/api").hides("Xq7Lm2Vw9")

# The same file as a service's `env_file`, with a key that slashes cut into short pieces.
put(".env", "SIGNING=qhuLP/pH/GAOROS/gyQzjw==\nTITLE=corner\n")
put("stack.yml", 'services: {api: {image: "example/api:1.4", env_file: [.env]}}\n')
in_terminal("config -c stack.yml --env-file .env").exits(0).says("corner").hides("qhuLP", "GAOROS", "gyQzjw")
