"""Options of `docker` and `env` before the command, and the login of gcloud, are understood."""
from mocks import Run, put, run

DEPLOY = "docker stack deploy -c stack.yml shop"
put("stack.yml", "services: {web: {image: 'europe-docker.pkg.dev/shop/web/app:1.4'}}\n")


def check(script: str, options: str = "") -> Run:
    put("deploy.sh", script + "\n")
    return run(f"check {options}")


check(f"docker --context live login europe-docker.pkg.dev\n{DEPLOY}").says("registry-login-not-forwarded")
check(f"docker run example/tool login europe-docker.pkg.dev\n{DEPLOY}").lacks("registry-login-not-forwarded")
check(f"gcloud auth configure-docker\n{DEPLOY} --with-registry-auth", "--show info").says("registry-login-expires")
check(DEPLOY.replace("docker", "docker --env-file live.env")).says("deploy-command-refused").says("--env-file")

put("blog/stack.yml", "services: {web: {image: 'example/blog:1.4'}}\n")
for option in ("-C blog", '--chdir="blog"'):
    result = check(f"env {option} {DEPLOY.replace('shop', 'blog')}\n{DEPLOY}", "--format json")
    found = {it["name"]: it["files"] for it in result.report["stacks"]}
    result.expect(found == {"blog": ["blog/stack.yml"], "shop": ["stack.yml"]}, f"finds {found}")
