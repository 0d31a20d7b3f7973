"""The way of the value is not followed. `diff` has no tick, and names the file."""
from values import DEPLOY, after_edit, workflow

for files in (
    {"deploy.sh": f"with-settings live.conf -- {DEPLOY}", "live.conf": "REPLICAS=COUNT"},
    {"deploy.sh": f'with-settings "sites/$1.env" -- {DEPLOY}', "sites/live.env": "SIZE=COUNT\nREPLICAS=$SIZE"},
    {"deploy.sh": f"export REPLICAS=$(cat SIZE)\n{DEPLOY}", "SIZE": "COUNT"},
    {"deploy.sh": f"export REPLICAS=$(jq .size site.json)\n{DEPLOY}", "site.json": '{\n  "size": COUNT\n}'},
    {"deploy.sh": f"export REPLICAS=${{REPLICAS:-COUNT}}\n{DEPLOY}"},
    {"deploy.sh": f"if is-busy; then\n  export REPLICAS=COUNT\nelse\n  export REPLICAS=1\nfi\n{DEPLOY}"},
    {"deploy.sh": f'while IFS== read -r key value; do export "$key=$value"; done < live.env\n{DEPLOY}', "live.env": "REPLICAS=COUNT"},
    {"deploy.sh": f"export REPLICAS=$1\n{DEPLOY}"} | workflow("    steps:\n      - run: ./deploy.sh COUNT"),
    {"deploy.sh": DEPLOY, "Jenkinsfile": "environment {\n  REPLICAS = 'COUNT'\n}\nsh './deploy.sh'"},
    {"deploy.sh": f"with-settings sizeCOUNT.conf -- {DEPLOY}", "size3.conf": "REPLICAS=3", "size0.conf": "REPLICAS=0"},
    {"deploy.sh": DEPLOY, ".envrc": "export REPLICAS=COUNT"},
    {"Makefile": f"export REPLICAS ?= COUNT\ndeploy:\n\t{DEPLOY}"},
    {".gitlab-ci.yml": f"workflow:\n  rules:\n    - variables: {{REPLICAS: COUNT}}\ndeploy:\n  script: [{DEPLOY}]"},
    workflow("    env:\n      REPLICAS: ${{ needs.plan.outputs.size }}\n"
             f"    steps:\n      - run: {DEPLOY}\n  plan:\n    outputs:\n      size: COUNT"),
    workflow("    steps:\n      - uses: example/ship@v1\n        with: {path: stack.yml}\n        env: {REPLICAS: COUNT}"),
):
    report, edited = after_edit(files), next(path for path, text in files.items() if "COUNT" in text)
    assert "\n? " in report and edited in report, (files, report)
