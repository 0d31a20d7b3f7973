"""A rename says what the next deploy restarts or leaves running, and refuses to put 2 databases on one volume."""
from editing import DEPLOY, WEB, Window, commit

STACK = WEB + """  db:
    image: postgres:16.4
    volumes: [data:/var/lib/postgresql/data]
    networks: [inner]
volumes:
  data:
networks:
  inner:
"""
for deploy, word, result, message in [
    (DEPLOY, "db:", "both write to `shop_data`; run `docker service rm shop_db`", ""),
    (DEPLOY.replace("-c", "--prune -c"), "db:", "  new:\n", ""),
    (DEPLOY, "web:\n", "  new:\n", "`shop_web` will keep running next to `shop_new`; accept this finding, deploy, and then run"),
    (DEPLOY, "inner", "[new]", "will restart `db`"),
    (DEPLOY, "data:", "name: shop_data", ""),
]:
    commit({"deploy.sh": deploy, "stack.yml": STACK})
    window = Window()
    found = window.rename(word, "new")
    assert result in found, found
    assert message in window.message and bool(message) == bool(window.message), (word, window.message)
