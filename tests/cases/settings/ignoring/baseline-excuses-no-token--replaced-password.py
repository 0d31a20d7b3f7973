"""A baseline that has accepted a throwaway password doesn't accept a provider's token in its place. An older entry still does."""
import json

from mocks import put, run

STACK = 'services: {web: {image: "example/web:1.4", environment: {API_TOKEN: "%s"}}}\n'
TOKEN = "ghp_" + "Xq7Lm2Vw9RtKp4Zc8Hb3Ns8Dy3WfJu6Ea5Tc"
CHECK = "check stack.yml --fail-on warning --baseline baseline.json"


def save(password: str) -> str:
    put("stack.yml", STACK % password)
    saved = run("check stack.yml --format json").stdout
    put("baseline.json", saved)
    return saved


saved = save("Rt5kQp93xVb7")
put("stack.yml", STACK % "Zq81LmXw04Tb")
run(CHECK).exits(0).says("baseline")
put("stack.yml", STACK % TOKEN)
run(CHECK).exits(1).says("API_TOKEN")

older = json.loads(saved)
for finding in older["findings"]:
    for subject in finding.get("subjects", []):
        subject.pop("token", None)
put("baseline.json", json.dumps(older))
run(CHECK).exits(0).says("baseline")

save(TOKEN)
run(CHECK).exits(0).says("baseline")
