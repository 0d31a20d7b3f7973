# The image has no curl, whatever starts it.
. "$LIB/lib.sh"
check_with() {
    echo "services: {proxy: {image: 'traefik:v3.3', command: [--ping], healthcheck: {test: $1}}}" > stack.yml
    run check stack.yml
}
check_with '[CMD, sh, -ce, "curl -f localhost:8080/ping"]'; says healthcheck-tool-missing
check_with '"timeout 5 curl -f localhost:8080/ping || exit 1"'; says healthcheck-tool-missing
check_with '"curl -f localhost:8080/ping || wget localhost:8080/ping"'; lacks healthcheck-tool-missing
