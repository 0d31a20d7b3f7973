"""While the script deploys the database, another release updates the API. The next step notices that, so neither the migration
nor the API of this release is deployed."""
from migrating_shop import STACK
from mocks import commit, put
from release_script import edit, job, running

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))


def other_release(call):
    if "db" in call.services:
        spec = edit(engine, "shop_api")
        spec["TaskTemplate"]["ContainerSpec"]["Image"] = spec["Labels"]["com.docker.stack.image"] = "example/app:1.6"


job(engine, meanwhile=other_release).deploys_in_order("db").leaves_out("migrate", "api").exits(1).says(r"\bdiff\b")
