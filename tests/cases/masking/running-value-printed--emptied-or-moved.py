"""The running value of a secret variable stays hidden if the shell empties it, or if an edit moves it to another field."""
from mocks import Engine, commit, put, run

TOKEN = "mossyrock"
SERVICE = "services:\n  edge:\n    image: example/edge:1.0\n    %s\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")


def compare(running: str, written: str, **variables: str) -> None:
    put("stack.yml", SERVICE % written)
    commit()
    Engine().deploy((SERVICE % running).replace("${TOKEN}", TOKEN))
    for form in ("", " --format json"):
        run(f"diff --live --images=false shop{form}", **variables).exits(0, 1).says("edge").hides(TOKEN)


compare("command: tunnel run ${TOKEN}", "command: tunnel run ${TOKEN}", TOKEN="")
compare('environment: {CODE: "${TOKEN}"}', 'environment: {CODE: "${TOKEN}"}', TOKEN="")
compare("command: tunnel run ${TOKEN}", 'command: tunnel run\n    environment: {TOKEN: "${TOKEN}"}')
compare("command: serve --smtp=${TOKEN}", "entrypoint: serve --smtp=${TOKEN}")
compare("command: serve --smtp=${TOKEN}", "command: serve --smtp ${TOKEN}")
compare('labels: {hook: "https://example.org/${TOKEN}"}', 'labels: {target: "https://example.org/${TOKEN}"}')
