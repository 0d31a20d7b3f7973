"""Two databases move. The script waits for the writers of both, and then creates both locks before it deploys either. After
only one restore, the callers of the other database still wait."""
from mocks import commit, put, run
from release_script import LIVE, job, release, remove_config, running, scale

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - data:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == alder]}}
  ledger:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - rows:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == birch]}}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
  books:
    image: example/books:2.0
    environment: {DB_HOST: ledger}
volumes: {data: {}, rows: {}}
secrets: {db: {external: true}}
"""
MOVED = STACK.replace("16.8", "17.4").replace(": {}", "-17: {}")
for name in ("data", "rows"):
    COMMENT = f"      # swarm-plan: ignore[data-left-behind: {name}] Dump and restore\n"
    MOVED = MOVED.replace(f"      - {name}:", f"{COMMENT}      - {name}-17:")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(f"{LIVE} --script release.sh -c stack.yml shop").exits(0)
release(swarm=engine).changes_nothing().exits(3).says("shop_books=0")

scale(engine, "shop_books", 0)
done = job(engine).deploys_in_order("db").deploys_in_order("ledger").leaves_out("api", "books").exits(3)
done.expect(len(done.locks) == 2, f"creates {len(done.locks)} locks, not 2")
done.expect(max(done.locks.values()) < min(done.step_of("db"), done.step_of("ledger")), "deploys before both locks exist")
remove_config(engine, next(it for it in done.locks if "ledger" not in it))
job(engine).leaves_out("books").exits(3).says("ledger")
