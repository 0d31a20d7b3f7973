# The key of a DSN and the credential of a header are hidden, whatever they decode to.
. "$LIB/lib.sh"
stack() {
    put stack.yml <<END
services:
  web:
    image: example/web:1.0
    environment:
      SENTRY_DSN: https://4f9c1d7e02ab46c8b3e5a6d7c8f90a1$1@errors.example.org/1
    deploy:
      labels:
        - traefik.http.middlewares.a.headers.customrequestheaders.Authorization=Basic c2VjcmV0dG9rZW4$1
        - traefik.http.middlewares.b.headers.customrequestheaders.Authorization=Basic \${LOGIN}$1
END
}
export LOGIN=b3R0ZXJrZXR0bGU
stack a; commit; stack b
for format in human json markdown html; do
    run diff HEAD -v --format $format; says errors.example.org; lacks '4f9c1d7e|c2VjcmV0|b3R0ZXJr'
done
run diff HEAD -v --show-secrets; says 4f9c1d7e
