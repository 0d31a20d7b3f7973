"""A long or repetitive file is traced like a short one."""
from values import DEPLOY, after_edit

SCRIPT = f"export REPLICAS=$(mold COUNT $SIZE)\n{DEPLOY}\n"
for files in (
    {"deploy.sh": SCRIPT + "# A comment.\n" * 30000},
    {"deploy.sh": SCRIPT + "SIZE=$(mold " + "a.any " * 10000 + ") > a.any"},
    {"deploy.sh": DEPLOY, "live.env": "REPLICAS=COUNT\n" + "OPEN=$(\n" * 10000},
):
    report = after_edit(files)
    assert report.splitlines()[-1].startswith("?"), report
