# A script that prints the result of a test has no secret. One that prints or saves a password has.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [test]
    command: [sh, -c, 'echo "PASS: 3 checks"; exec serve']
configs:
  test: {file: ./test.sh}
END
put test.sh <<'END'
#!/bin/sh
echo "PASS: port 5432 answers"
echo "  PASS: database-reachable"
echo PASS: reachable >&2
printf 'PASS: %s of 12\n' "$1"
ok() { echo "PASS: step 2"; }
probe && echo "PASS: http/2" || exit 1
END
run check --format json; checked stack.yml; holds 'not any(it["rule"].startswith("secret-") for it in findings)'
for line in 'echo "PASS: Vq7mZ2xLp9Rt"' 'echo "PASS: harbor17" > login.yml' 'export PASS=harbor17'; do
    printf '#!/bin/sh\n%s\n' "$line" > test.sh
    run check --format json; holds 'any(it["rule"] == "secret-in-config" for it in errors + warnings)'
done
