"""Only `api` changes. Once it runs, `worker` gets the current login too: without `watch`, and without a new lookup of its
image. An official image needs no login, and a job would run again. After a failure, nothing is renewed."""
from mocks import commit, put, run
from release_script import LIVE, release, running

DIGEST = "@sha256:" + "4a" * 32
STACK = f"""
services:
  api:
    image: registry.example.org/api:1.4
  worker:
    image: registry.example.org/worker:2.0{DIGEST}
  sitemap:
    image: registry.example.org/sitemap:1.1{DIGEST}
    deploy:
      mode: replicated-job
  cache:
    image: memcached:1.6{DIGEST}
"""
put("deploy.sh", "docker stack deploy --with-registry-auth --prune -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
put("stack.yml", STACK.replace("api:1.4", "api:1.5"))
run(f"{LIVE} --script release.sh shop").exits(0)
release(failing="api").leaves_out("worker")
done = release(swarm=engine).deploys_in_order("api", "worker").leaves_out("cache").exits(0)
last = done.calls[done.step_of("worker")]
done.expect(last.services == ["worker"], f"renews the logins of {last.services}")
done.expect("--with-registry-auth" in last.words and "--prune" not in last.words, f"renews with {last.words}")
done.expect(last.values("--resolve-image") == ["changed"] and not last.is_watched, "looks up the image again, or waits")
