"""A hover says more than the name under the pointer."""
from editing import WEB, Window, commit

commit({"stack.yml": WEB + """\
    volumes: ["uploads:/uploads", "archive:/archive"]
    deploy:
      labels:
        - traefik.http.routers.web.tls.certresolver=le
volumes:
  uploads:
  archive:
    driver_opts: {type: nfs, o: addr=nas, device: ":/export"}
"""})
window = Window()
local, shared, resolver = (window.about("hover", position=window.at(word))["contents"]["value"]
                           for word in ("uploads", "archive", "certresolver"))
assert "Used by `web`" in local and "own copy" in local, local
assert "Used by `web`" in shared and "own copy" not in shared, shared
assert "obtains TLS certificates" in resolver, resolver
