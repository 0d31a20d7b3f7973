# `plan` and `ports` print their report for any missing external object. JSON and firewall rules do not.
. "$LIB/lib.sh"
for kind in secret config network; do
    put stack.yml <<END
services:
  web:
    image: example/web:1.4
    ports: ["8080:80"]
    ${kind}s: [shared]
${kind}s:
  shared: {external: true}
END
    printf 'nodes:\n  alder: {role: manager, address: 10.0.0.1}\n%ss: []\n' $kind | put nodes.yml
    for format in human markdown html; do
        run plan --format $format; exits 1
        says "missing-external-$kind"; says "Once the $kind exists, the only task can run"; says 1/1
    done
    for format in human markdown; do
        run ports --format $format; exits 1; says "missing-external-$kind"; says 8080/tcp
    done
    run ports -q; exits 1; says "missing-external-$kind"
    run plan --format json; exits 1; lacks '"placement"'
    run ports --format json; exits 1; lacks 8080
    run ports --as nftables; exits 1; lacks 8080
done
