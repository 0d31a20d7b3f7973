"""Another drive in MinIO's command leaves the objects behind. A URL, a range or a variable proves no loss."""
from edits import diff_of, web

FORK = "pgsty/silo:RELEASE.2026-08-06T00-00-00Z"
STACK = web("command: server /export", "volumes: ['objects:/export']", image=FORK) + "volumes: {objects: {}}\n"

diff_of(STACK, "server /export", "server /store").says("data-left-behind")
diff_of(STACK, "server /export", "server --certs-dir /certs /export").verdict("✓")
for drive in ["/disk{1...4}", "http://store/export", "$$DRIVES"]:
    diff_of(STACK, "server /export", f"server {drive}").says("will restart").lacks("data-left-behind|data-outside-volume")
