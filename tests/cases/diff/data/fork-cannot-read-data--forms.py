"""Neither MinIO nor its fork reads a single drive in the format from before October 2022."""
from edits import diff_of, web
from mocks import put, run

OLD = "minio/minio:RELEASE.2021-06-17T00-10-46Z"
LAST = "minio/minio:RELEASE.2022-10-24T18-35-07Z"
NEW = "minio/minio:RELEASE.2025-04-22T22-12-26Z"
FORK = "pgsty/silo:RELEASE.2026-08-06T00-00-00Z"


def stack(image: str, command: str = "server /data --console-address :9001", target: str = "/data") -> str:
    return web(f"command: {command}", f"volumes: ['objects:{target}']", image=image) + "volumes: {objects: {}}\n"


put("stack.yml", stack(OLD))
run("check stack.yml --select image-moved").says("push the image.*pgsty/silo.*cannot read a drive.*migrate")
for readable in [stack(NEW), stack(OLD, "server /data/{1...4}")]:
    put("stack.yml", readable)
    run("check stack.yml --select image-moved").says("pgsty/silo").lacks("migrate")

for image in [FORK, NEW]:
    diff_of(stack(OLD), OLD, image).verdict("✗!").says("will not start with the drive of the old one")
diff_of(stack(OLD, "server /export", "/export"), OLD, FORK).says("will not start with the drive")
diff_of(stack(LAST), LAST, FORK).verdict("!").says("if its drive was created before June 2022")

diff_of(stack(NEW), NEW, FORK).verdict("✓")
diff_of(stack(OLD, "server /data/{1...4}"), OLD, FORK).verdict("✓")
diff_of(stack(OLD), OLD, LAST).says("will restart").lacks("image-major-jump")
diff_of(stack(OLD), OLD, FORK, "objects", "files").says("will restart").lacks("image-major-jump")
