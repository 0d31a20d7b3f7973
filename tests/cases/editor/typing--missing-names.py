"""A top-level section offers the names that it lacks, and the first images are of different programs."""
from editing import DEPLOY, Window, commit

commit({"deploy.sh": DEPLOY, "stack.yml": """services:
  nginx:
    image:\x20
    networks: [front, back]
    volumes: ["data:/data", "./here:/here"]
    secrets: [token]
networks:
  front:
 \x20
volumes:
 \x20
secrets:
 \x20
"""})
window = Window()


def offers(line: int, character: int) -> list[str]:
    return [it["label"] for it in window.about("completion", position={"line": line, "character": character})["items"]]


names = [offers(line, 2) for line in (8, 10, 12)]
assert names == [["back"], ["data"], ["token"]], names
images = offers(2, 11)[:4]
assert images[0].startswith("nginx") and sum("postgres" in it for it in images) == 1, images
