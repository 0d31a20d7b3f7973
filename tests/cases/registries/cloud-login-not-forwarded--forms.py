"""The tool of a cloud logs in to that cloud's registries, so the nodes need `--with-registry-auth` too."""
from edits import web
from mocks import Run, put, run

GOOGLE = "europe-docker.pkg.dev/shop/images/web:4.2"


def check(login: str, image: str, option: str = "") -> Run:
    put("deploy.sh", f"{login}\ndocker stack deploy {option} -c stack.yml shop\n")
    put("stack.yml", web(image=image))
    return run("check --select registry-login-not-forwarded")


check("gcloud auth configure-docker europe-docker.pkg.dev", GOOGLE).says("will not get the credentials")
check("az acr login --name shop", "shop.azurecr.io/web:4.2").says("will not get the credentials")
check("gcloud auth configure-docker europe-docker.pkg.dev", GOOGLE, "--with-registry-auth").verdict("✓")
check("gcloud auth configure-docker", "registry.example.org/web:4.2").verdict("✓")
