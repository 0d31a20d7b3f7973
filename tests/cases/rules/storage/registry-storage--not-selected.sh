# With the settings of a bucket that is not selected, the registry has two kinds of storage and exits.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  images:
    image: registry:3
    environment:
      REGISTRY_STORAGE_S3_BUCKET: layers
END
run check stack.yml; says 'will not start without `REGISTRY_STORAGE`'; says 'REGISTRY_STORAGE=s3'
echo '      REGISTRY_STORAGE: s3' >> stack.yml
run check stack.yml; verdict ✓
