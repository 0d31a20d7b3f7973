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
    {"deploy.sh": DEPLOY, "blog/stack.yml.in": TEMPLATE},
    {"deploy.sh": DEPLOY, ".mise/config.toml": "[env]\nREPLICAS = COUNT"},
    workflow(f"    steps:\n      - run: mold size.any >> $GITHUB_ENV\n      - run: {DEPLOY}") | {"size.any": "COUNT"},
    workflow(f"    steps:\n      - uses: example/mold@v1\n        with:\n          from: size.any\n      - run: {DEPLOY}")
    | {"size.any": "COUNT"},
):
    report, edited = after_edit(files), next(path for path, text in files.items() if "COUNT" in text)
    if not report.startswith("!") or edited not in report:
        missed.append(f"{files}\n{report}")
assert not missed, "\n".join(missed)
