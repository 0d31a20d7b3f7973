"""A config and a network of a deploy that is under way are spared too. The report says so, and has no command."""
from mocks import Engine, expect, record, run, timestamp

HOUR = 3600
engine = Engine()
engine.configs.append(record("config", {"Name": "site_v2", "Labels": {}}, ago=23 * HOUR))
engine.networks.append({"Id": "back", "Name": "shop_back", "Scope": "swarm", "Created": timestamp(5)})
run("unused").exits(0).says("Keep config site_v2 and network shop_back, because they are younger than 24 hours").lacks(" rm ")

report = run("unused --format json").report
expect([it["spared"] for it in report["unused"]] == ["it is younger than 24 hours"] * 2, "JSON lacks the reason")
expect(not report["commands"], "JSON has a command")

engine.configs[0]["CreatedAt"] = timestamp(25 * HOUR)
run("unused").says("To remove the rest: docker config rm site_v2")
