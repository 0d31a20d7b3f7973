# `local` is the driver that the volume has anyway.
. "$LIB/lib.sh"
volume() { printf 'services: {web: {image: "example/web:1.0", volumes: ["data:/srv"]}}\nvolumes: {data: {%s}}\n' "$1" > stack.yml; }
volume ''; commit
volume 'driver: local'; run diff HEAD -v; says restart; lacks 'volume-options-frozen|keeps its driver'
volume 'driver: other'; run diff HEAD; says volume-options-frozen
