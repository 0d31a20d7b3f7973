# `set` with only options, and the `eval set --` that follows `getopt`, keep the arguments of the caller.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n' > "$1"; }
stack live.yml
echo './release.sh live.yml orchard' > deploy.sh
put release.sh <<'END'
set -euo pipefail
set +x -o errtrace
eval set -- "$(getopt -o v -- "$@")"
docker stack deploy -c "$1" "$2"
END
run check --format json
holds '[(it["name"], it["files"]) for it in report["stacks"]] == [("orchard", ["live.yml"])]'
