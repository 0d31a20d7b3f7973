# Keycloak reads no user name from a file, but some of its settings really are files.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  login:
    image: quay.io/keycloak/keycloak:26.3
    environment:
      KC_DB_USERNAME_FILE: /etc/login/db-user
      KEYCLOAK_ADMIN_FILE: /etc/login/admin
      KC_HTTPS_CERTIFICATE_FILE: /etc/login/tls.crt
END
run check --format json
holds '[it["range"]["start"]["line"] for it in warnings if it["rule"] == "file-variable-unsupported"] == [5, 6]'
