# The comments of overrides and of included and extended files stay with their keys.
. "$LIB/convert.sh"
put compose.yml <<'END'
include: [mail.yml]
services:
  web:
    extends: {file: base.yml, service: base}
    user: nobody
END
put compose.override.yml <<'END'
services:
  web:
    user: www # owns the uploads
    dns:
      # The resolver of the office.
      - 10.0.0.1
END
put mail.yml <<'END'
# The relay.
services:
  mail:
    image: example/mail:1.0
  # Only for debugging.
  trap:
    image: example/trap:1.0
    profiles: [debug]
END
put base.yml <<'END'
services:
  base:
    # Pinned for the old API.
    image: example/web:1.0
  # Nothing extends this.
  other:
    image: example/other:1.0
END
converts 0
above() { grep -A1 -F -- "$1" stack.yml | tail -n 1 | grep -qF -- "$2" || { out=$(cat stack.yml); fail "not above $2: $1"; }; }
above '# owns the uploads' 'user: www'
above '# The resolver of the office.' 'dns:'
above '# The relay.' 'mail:'
above '# Pinned for the old API.' 'image: example/web'
has_no debugging; has_no 'Nothing extends'
