"""The first help for two services without a common network puts neither on the network of the proxy."""
from mocks import expect, put, run

ROUTE = "deploy: {labels: [traefik.enable=true, 'traefik.http.routers.mail.rule=Host(`mail.example.org`)']}"
TRAEFIK = "  gate:\n    image: traefik:v3.6\n    networks: [edge]\n"


def first_help(of_app: str, of_mail: str, setting: str = "", other: str = "") -> str:
    put("stack.yml", f"""services:
  app:
    image: example/shop:4.2
    environment: {{SMTP_HOST: mail}}
    networks: [{of_app}]
  mail:
    image: example/mail:1.2
    networks: [{of_mail}]
    {setting}
{other}networks: {{inside: {{}}, back: {{}}, edge: {{external: true}}, proxy: {{external: true}}}}
""")
    return str(run("check stack.yml --select no-common-network --format json").findings()[0]["help"].splitlines()[0])


for found, wanted in [
    (first_help("inside", "edge", ROUTE), "add `inside` to the `networks` of `mail`"),
    (first_help("inside", "edge", other=TRAEFIK), "add `inside` to the `networks` of `mail`"),
    (first_help("inside", "proxy"), "add `inside` to the `networks` of `mail`"),
    (first_help("inside", "edge, back", ROUTE), "add `back` to the `networks` of `app`"),
    (first_help("proxy", "inside"), "add `inside` to the `networks` of `app`"),
    (first_help("inside", "edge"), "add `edge` to the `networks` of `app`"),
    (first_help("proxy", "edge", ROUTE), "declare a new network, and add it to the `networks` of both services"),
]:
    expect(found == wanted, f"the help is {found!r}, and not {wanted!r}")
