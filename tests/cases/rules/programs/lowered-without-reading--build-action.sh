# The workflow builds the image from a Dockerfile that starts from PostgreSQL, which has one writer.
. "$LIB/lib.sh"
echo 'FROM postgres:17' | put db/Dockerfile
put .github/workflows/release.yml <<'END'
on: push
jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - id: meta
        uses: docker/metadata-action@v5
        with: {images: registry.example.org/shop/records}
      - uses: docker/build-push-action@v6
        with: {context: db, push: true, tags: "${{ steps.meta.outputs.tags }}"}
      - run: docker stack deploy --with-registry-auth -c stack.yml shop
END
put stack.yml <<'END'
services:
  db:
    image: registry.example.org/shop/records:main
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {update_config: {order: start-first}}
volumes: {data: {}}
END
commit
run check --format json
holds 'sum(it["rule"] == "single-writer-start-first" for it in warnings) == 1'
