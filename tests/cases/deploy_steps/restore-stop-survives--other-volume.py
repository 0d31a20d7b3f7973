"""A restore has failed, so the team tries another new volume. The lock still records the first one, which a revert reaches."""
from migrating_shop import MOVED, STACK
from mocks import commit, put
from release_script import has_config, job, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
lock = job(engine).exits(3).lock

put("stack.yml", MOVED.replace("data-17", "data-17b").replace("behind: data]", "behind: data-17]"))
commit()
retry = job(engine).deploys_in_order("db").leaves_out("migrate", "api").exits(3).says("into shop_data-17b")
retry.expect(not retry.locks, "replaces the lock")

put("stack.yml", STACK)
commit()
job(engine).sends(source="data").deploys_in_order("db", "api").exits(0).expect(not has_config(engine, lock), "keeps the lock")
