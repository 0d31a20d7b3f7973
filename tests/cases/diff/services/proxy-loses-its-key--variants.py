"""A change that takes away a file which a config names is reported once, also for a shared config, unless a new image may have it."""
from edits import diff_of
from mocks import put

STACK = """
services:
  proxy:
    image: example/proxy:1.0
    configs: [{source: site, target: /etc/site.conf}, {source: ca, target: /etc/tls/ca.pem}]
    secrets: [{source: key, target: site_key}]
configs:
  site: {file: ./site.conf}
  ca: {external: true}
secrets:
  key: {external: true}
"""
WITHOUT_CA = (", {source: ca, target: /etc/tls/ca.pem}", "")
MOVED_KEY = ("target: site_key", "target: new_key")
put("site.conf", "trust /etc/tls/ca.pem;\nkey /run/secrets/site_key;\n")

diff_of(STACK, *WITHOUT_CA).says("read-file-removed").says("/etc/tls/ca.pem")
diff_of(STACK, *WITHOUT_CA, "proxy:1.0", "proxy:1.1").exits(0).says("proxy will restart").lacks("read-file-removed")
diff_of(STACK, *MOVED_KEY).says("secret-file-path-mismatch").lacks("read-file-removed")

shared = STACK.replace("\nconfigs:", "\n  edge:\n    image: example/proxy:1.0\n    configs: [site]\nconfigs:")
diff_of(shared, *MOVED_KEY).says("read-file-removed").says("away from `proxy`").lacks("away from `edge`")

put("site.conf", "# trust /etc/tls/ca.pem;\nother /etc/tls/ca.pem.d;\n")
diff_of(STACK, *WITHOUT_CA).exits(0).says("proxy will restart").lacks("read-file-removed")
