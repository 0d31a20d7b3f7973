"""Comments, other variables, and jobs or targets that do not lead to the deploy alter nothing."""
from values import DEPLOY, after_edit, workflow

for files in (
    {"deploy.sh": f"# REPLICAS=COUNT\nexport REPLICAS=$(nproc) # COUNT\nsleep COUNT\n{DEPLOY}"},
    {"deploy.sh": f"with-settings live.conf -- {DEPLOY}", "live.conf": "REPLICAS=1\nOTHER=COUNT", "test.conf": "REPLICAS=COUNT"},
    {"deploy.sh": DEPLOY, "k8s/deploy.sh": "log 'next: ./deploy.sh build'\nREPLICAS=COUNT helm upgrade shop ."},
    {"deploy.sh": f"grep -q '^REPLICAS=' /etc/shop\n{DEPLOY}\nsleep COUNT"},
    {"deploy.sh": DEPLOY, "bench.sh": "REPLICAS=COUNT docker compose up"},
    {"Makefile": f".PHONY: test deploy\ntest:\n\tREPLICAS=COUNT pytest\ndeploy:\n\t{DEPLOY}"},
    {".gitlab-ci.yml": f"test:\n  variables: {{REPLICAS: COUNT}}\n  script: [pytest]\ndeploy:\n  script: [{DEPLOY}]"},
    workflow(f"    needs: test\n    steps:\n      - run: {DEPLOY}\n  test:\n    env: {{REPLICAS: COUNT}}\n    steps:\n      - run: pytest"),
):
    report = after_edit(files)
    assert report.startswith("✓"), (files, report)
