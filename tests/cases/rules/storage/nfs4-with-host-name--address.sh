# Docker looks up the name of the server for `type: nfs`, but not for `nfs4`.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  web: {image: "example/web:1.4", volumes: ["data:/srv"]}\n' > stack.yml
    printf 'volumes:\n  data:\n    driver_opts: {type: %s, o: "addr=%s", device: ":/data"}\n' "$1" "$2" >> stack.yml
    run check --format json
}
check_with nfs4 nas.example.org; holds '[it["rule"] for it in errors] == ["nfs-volume-options"]'; says 'type: nfs.'
check_with nfs nas.example.org; holds 'report["stacks"] and not errors'
check_with nfs4 192.0.2.9; holds 'report["stacks"] and not errors'
