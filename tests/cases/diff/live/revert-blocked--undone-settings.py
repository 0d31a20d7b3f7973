"""The job passes the revert of a volume's options, of a mistyped path, and of a deploy that had removed an old finding. It says
once that the deploy undoes the last one. A setting with a third value, or a route that also loses its login, still stops it."""
from mocks import Engine, Run, commit, put, run, timestamp

STACK = """
services:
  site:
    image: example/site:1.4
    volumes: ["files:/srv/files"]
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`) && PathPrefix(`/cart`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
  cache:
    image: memcached:1.6.38
    ports: ["11211:11211"]
volumes:
  files: {driver_opts: {type: nfs, o: "addr=192.0.2.9,nfsvers=4", device: ":/files"}}
"""
LOGIN = """        traefik.http.routers.site.middlewares: staff
        traefik.http.middlewares.staff.basicauth.usersfile: /run/secrets/staff
  cache:"""


def job_after(bad: str, files: str = STACK, ago: int = 600) -> Run:
    """Runs the job for the `files` after a deploy from `STACK` to the `bad` version."""
    earlier, engine = Engine(), Engine()
    earlier.deploy(STACK)
    engine.deploy(bad)
    for service in engine.services:
        service.update(PreviousSpec=earlier.service(service["Spec"]["Name"])["Spec"], UpdatedAt=timestamp(ago))
    for text in (bad, files):
        put("stack.yml", text)
        commit()
    return run("diff --live --new --fail-on warning --images=false shop")


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
typo = STACK.replace("/cart", "/crat")
unpublished = STACK.replace('    ports: ["11211:11211"]\n', "")
for bad in (STACK.replace("nfsvers=4", "nfsvers=3"), typo):
    job_after(bad).exits(0).says("This deploy undoes the last one, which changed site 10 minutes ago")
job_after(unpublished).exits(0)

job_after(unpublished, ago=25 * 3600).exits(1).says("cache").lacks("undoes")
job_after(typo, STACK.replace("/cart", "/basket")).exits(1).says("route-removed").lacks("undoes")
job_after(typo.replace("  cache:", LOGIN)).exits(1).says("/crat")
