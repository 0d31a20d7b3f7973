# Variables of the container's shell, addresses of socat and public IDs are no secrets. What stands next to them can be.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  quiet:
    image: example/api:1.4
    entrypoint: [sh, -c]
    command:
      - |
        curl -u "$${login:?}" "https://$${user:?}:$${word:?}@files.example.org/"
        migrate "$${login:-guest}@tcp(db:3306)/shop"
        exec socat udp4-recvfrom:514,fork udp4-sendto:collector:514
    environment:
      PRIVATE_SUBNETS: subnet-0a1b2c3d4e5f67890,subnet-5f6e7d8c
  loud:
    image: example/api:1.4
    command: [sh, -c, 'fetch "https://$${user:?}:Zt5wqK69fNs@files.example.org/"']
    environment:
      MAPS_KEY: prod_Rw6kPd29xMnbLm
END
run check --format json
holds 'sorted(it["range"]["start"]["line"] for it in findings if it["rule"].startswith("secret-in")) == [14, 16]'
