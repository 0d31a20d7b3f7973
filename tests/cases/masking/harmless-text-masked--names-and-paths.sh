# The names of variables and the paths of files are no secrets, so an excerpt keeps them.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    command: serve --secret keys/jwt.pem --password Vq9tLm2Xw4Zr
    volumes: ["./secrets:certs"]
    environment:
      SMTP_PASSWORD: SMTP_PASSWORD
      API_TOKEN: ${API_TOKEN:-${OTHER_V2_TOKEN}}
END
run check; says 'keys/jwt.pem'; says 'secrets:certs'; says 'SMTP_PASSWORD: SMTP_PASSWORD'; says OTHER_V2_TOKEN; lacks Vq9tLm
