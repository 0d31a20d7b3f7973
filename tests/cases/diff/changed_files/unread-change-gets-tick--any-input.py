"""The edited file reaches a deploy through a step that is not understood. `diff` has no tick, and names it."""
from values import DEPLOY, after_edit, workflow

OTHER = f"REPLICAS=1 {DEPLOY}\ndocker stack deploy -c out.yml blog"
TEMPLATE = "services:\n  blog:\n    image: example/blog:COUNT"
missed = []
for files in (
    {"deploy.sh": f"mold size.any stack.yml\nREPLICAS=1 {DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"mold --size COUNT stack.yml\nREPLICAS=1 {DEPLOY}"},
    {"deploy.sh": f"python3 mold.py stack.yml\n{DEPLOY}", "mold.py": "size = COUNT"},
    {"deploy.sh": f"mold size.any > size.tmp\nexport REPLICAS=$(cat size.tmp)\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"FILE=size.any\nexport REPLICAS=$(mold $FILE)\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"read -r REPLICAS < size.any\nexport REPLICAS\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"export REPLICAS=$(./size.sh)\n{DEPLOY}", "size.sh": "cat size.any", "size.any": "COUNT"},
    {"deploy.sh": f'eval "$(mold size.any)"\n{DEPLOY}', "size.any": "web COUNT"},
    {"deploy.sh": f"mold size.any > made.env\nset -a; . ./made.env\n{DEPLOY}", "size.any": "web COUNT"},
    {"deploy.sh": f"mold --from=size.any -- {DEPLOY}", "size.any": "web COUNT"},
    {"deploy.sh": "export REPLICAS=$(cat size.any)\nship stack.yml", "size.any": "COUNT"},
    {"deploy.sh": f"mold blog.any\n{OTHER}", "blog.any": "COUNT"},
    {"deploy.sh": f"mold blog.any > half.any\ncast half.any -o out.yml\n{OTHER}", "blog.any": "COUNT"},
    {"deploy.sh": f"mold parts/ > out.yml\n{OTHER}", "parts/blog.any": "COUNT"},
    {"deploy.sh": f"mold parts/*.any > out.yml\n{OTHER}", "parts/blog.any": "COUNT"},
    {"deploy.sh": f"python3 mold.py\n{OTHER}", "mold.py": "write('out.yml', COUNT)"},
    {"deploy.sh": f"{DEPLOY}\nmold Blogfile | docker stack deploy -c - blog", "Blogfile": "COUNT"},
    {"Makefile": "out.yml: blog.any\n\tmold $< > $@\nblog: out.yml\n\tdocker stack deploy -c out.yml blog", "blog.any": "COUNT"},
    {"deploy.sh": f"mold --size COUNT -- {DEPLOY}"},
    {"deploy.sh": f"mold --from size.js -- {DEPLOY}", "size.js": "size(COUNT)"},
    {"deploy.sh": f'eval "$(mold --size COUNT)"\n{DEPLOY}'},
    {"deploy.sh": f"size() {{ mold COUNT; }}\nexport REPLICAS=$(size web)\n{DEPLOY}"},
    {"deploy.sh": f'case "$(hostname)" in nodeCOUNT) REPLICAS=$(nproc);; esac\nexport REPLICAS\n{DEPLOY}'},
    {"deploy.sh": f"set -a; . ./live.env\n{DEPLOY}", "live.env": "REPLICAS=$(mold size.any)", "size.any": "COUNT"},
    {"deploy.sh": f"ssh manager <<'END'\nexport REPLICAS=$(mold size.any)\n{DEPLOY}\nEND", "size.any": "COUNT"},
    {"deploy.sh": f"mold parts/a.any | while read -r line; do cast $line; done > out.yml\n{OTHER}", "parts/a.any": "COUNT"},
    {"deploy.ps1": f"$env:REPLICAS = (mold size.any)\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.ps1": f"$env:REPLICAS = mold size.any\n{DEPLOY}", "size.any": "COUNT"},
    {"Makefile": f"export REPLICAS := $(shell mold size.any)\ndeploy:\n\t{DEPLOY}", "size.any": "COUNT"},
    {"Makefile": f"deploy: export REPLICAS = $(shell mold size.any)\ndeploy:\n\t{DEPLOY}", "size.any": "COUNT"},
    {"Makefile": f"N = COUNT\ndeploy: export REPLICAS = $(shell mold $(N))\ndeploy:\n\t{DEPLOY}"},
    {"justfile": f"size := `mold size.any`\ndeploy:\n  REPLICAS={{{{ size }}}} {DEPLOY}", "size.any": "COUNT"},
    {"Taskfile.yml": f"tasks:\n  deploy:\n    env:\n      REPLICAS: {{sh: mold size.any}}\n    cmds: [{DEPLOY}]", "size.any": "COUNT"},
    {".gitlab-ci.yml": "size:\n  script: [mold size.any > made.env]\n  artifacts: {reports: {dotenv: made.env}}\n"
     f"deploy:\n  script: [{DEPLOY}]", "size.any": "COUNT"},
    {"site.yml": "- hosts: manager\n  tasks:\n    - {command: mold size.any, register: size}\n"
     f"    - command: {DEPLOY}\n      environment: {{REPLICAS: '{{{{ size.stdout }}}}'}}", "size.any": "COUNT"},
    workflow("    steps:\n      - {id: size, uses: example/mold@v1, with: {from: size.any}}\n"
             f"      - run: {DEPLOY}\n        env:\n          REPLICAS: ${{{{ steps.size.outputs.value }}}}") | {"size.any": "COUNT"},
    {"deploy.sh": f"export REPLICAS=$(mold 'my sizes/größe.any')\n{DEPLOY}", "my sizes/größe.any": "COUNT"},
    {"deploy.sh": f"export REPLICAS=$(mold sizes/)\n{DEPLOY}", "sizes/web.any": "COUNT"},
    {"deploy.sh": f"cd sizes; export REPLICAS=$(mold web.any); cd ..\n{DEPLOY}", "sizes/web.any": "COUNT", "old/web.any": "1"},
    {"deploy.sh": f"cp size.any now.any\nexport REPLICAS=$(mold now.any)\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"mold size.any -o now.any\nexport REPLICAS=$(cat now.any)\n{DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"export REPLICAS=$(mold ./size)\n{DEPLOY}", "size": "COUNT"},
    {"deploy.sh": f"./mold\n{OTHER}", "mold": "#!/bin/sh\ncast blog.any > out.yml", "blog.any": "COUNT"},
    {"deploy.sh": 'file=$(mktemp)\nmold blog.any "$file"\ndocker stack deploy -c "$file" blog', "blog.any": "COUNT"},
    {"deploy.sh": f"{DEPLOY}\ndocker stack deploy -c <(mold --size COUNT) blog"},
    {"deploy.sh": f"{DEPLOY}\ndocker stack deploy -c - blog <<END\n{TEMPLATE}\nEND"},
    {"deploy.sh": f"mold size.any >> stack.yml\nREPLICAS=1 {DEPLOY}", "size.any": "COUNT"},
    {"deploy.sh": f"mold render parts\n{OTHER}", "parts/blog.any": "COUNT"},
    {"deploy.sh": f"{DEPLOY}\ndocker stack deploy -c $(mold blog.any) blog", "blog.any": "COUNT"},
    {"deploy.sh": DEPLOY, "size.any": "set REPLICAS COUNT"},
    {"deploy.sh": DEPLOY, "size.any": "<REPLICAS>COUNT</REPLICAS>"},
    {"deploy.sh": DEPLOY, "size.any": "[env.REPLICAS]\nvalue = COUNT"},
    {"deploy.sh": DEPLOY, "blog/stack.yml.in": TEMPLATE},
    {"deploy.sh": DEPLOY, ".mise/config.toml": "[env]\nREPLICAS = COUNT"},
    workflow(f"    steps:\n      - run: mold size.any >> $GITHUB_ENV\n      - run: {DEPLOY}") | {"size.any": "COUNT"},
    workflow(f"    steps:\n      - uses: example/mold@v1\n        with:\n          from: size.any\n      - run: {DEPLOY}")
    | {"size.any": "COUNT"},
):
    report, edited = after_edit(files), next(path for path, text in files.items() if "COUNT" in text)
    if "\n? " not in report or edited not in report:
        missed.append(f"{files}\n{report}")
assert not missed, "\n".join(missed)
