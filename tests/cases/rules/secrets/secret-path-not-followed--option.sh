# An option names the secret in a similar directory.
. "$LIB/lib.sh"
check_with() {
    echo "services: {gate: {image: 'example/gate:1.4', command: [--cert=$1], secrets: [site.crt]}}" > stack.yml
    echo 'secrets: {site.crt: {external: true}}' >> stack.yml
    run check
}
check_with /secrets/site.crt; says 'use ./run/secrets/site.crt'
for path in /var/run/secrets/site.crt /etc/gate/site.crt; do check_with $path; lacks secret-file-path-mismatch; done
