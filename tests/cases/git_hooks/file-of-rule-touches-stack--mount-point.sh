# Only the mount point inside a read-only directory is removed.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: nginx:1.27
    volumes: ["./site:/srv/site:ro", "uploads:/srv/site/uploads"]
volumes: {uploads: }
YAML
put site/index.html <<< 'Hello'
put site/uploads/.keep <<< ''
commit

git rm -q -r site/uploads
hook site/uploads/.keep
says 'file-on-mount-target'
