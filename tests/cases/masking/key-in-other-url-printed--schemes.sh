# A key in the place of the user is hidden with every scheme. It is a finding unless it can be public, as Sentry's is.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put stack.yml
commit
cat >> stack.yml <<'END'
    environment:
      CACHE: redis://9f2c41d07be85a36c1e4f0792ad6b853@cache:6379
      QUEUE: nats://3D8F61A2-74C9-4E0B-9A15-C62BE70D48F3@queue
      MAIL: mail+api://key_x7k2m9q4w8z3v6n1r5t0:@default
      ERRORS: https://5be1a09c7d3f48e2b6a4c90d17f3e825@errors.example.org/1
END
for format in human json; do
    run diff HEAD --format $format
    says 'CACHE'
    lacks '9f2c41d0|3D8F61A2|x7k2m9q4|5be1a09c'
done
run check --format json
holds '[it["range"]["start"]["line"] for it in errors if it["rule"] == "secret-in-environment"] == [5, 6, 7]'
