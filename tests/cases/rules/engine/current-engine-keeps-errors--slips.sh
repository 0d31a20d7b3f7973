# A later Docker might add a name, but none that is one slip away from a known one, and it changes no format.
. "$LIB/lib.sh"
with() {
    printf 'services:\n  api:\n    image: example/api:1.4\n    %s\n' "$1" > stack.yml
    run check stack.yml --engine 99
}
for line in 'logging: {driver: json-file, options: {max_size: 10m}}' 'logging: {driver: json_file}' \
    'logging: {driver: local, options: {mode: nonblocking}}' 'logging: {driver: local, options: {max-size: big}}' \
    'deploy: {placement: {constraints: [node.label.zone == a]}}'; do
    with "$line"; exits 1; lacks 'might accept this'
done
for line in 'logging: {driver: json-file, options: {max-age: 7d}}' 'logging: {driver: local, options: {mode: batched}}' \
    'deploy: {placement: {constraints: [node.zone == a]}}'; do
    with "$line"; exits 0; says 'warning.*might accept this'
done
