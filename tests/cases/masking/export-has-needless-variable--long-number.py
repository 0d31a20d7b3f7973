"""A duration or a size with many digits is no token, and stays in an export."""
from mocks import Engine, run

Engine().deploy("""
services:
  web:
    image: example/web:1.4
    command: [-storage.local.target-heap-size=1073741824]
    environment: {MAX_UPLOAD_SIZE: "104857600"}
    deploy:
      labels:
        traefik.http.middlewares.safe.headers.stsSeconds: "31536000"
""")
run("export shop").exits(0).says("31536000").says("1073741824").says("104857600").lacks(r"\$\{")
