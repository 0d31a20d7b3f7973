# The access key of an S3 store names an account. Its secret key, and the access key of another service, are secrets.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment:
      SHOP_MINIO_ACCESS_KEY: ${MINIO_ACCESS_KEY:-ledger}
      S3_ACCESS_KEY: ledger
      S3_SECRET_ACCESS_KEY: k8Jq2mZp7Lw4
      MAPS_ACCESS_KEY: p3Vt9xQc5Rn1
END
run check --format json stack.yml
holds '[it["range"]["start"]["line"] for it in findings if it["rule"] == "secret-in-environment"] == [7, 8]'
