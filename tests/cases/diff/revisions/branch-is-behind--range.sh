# Main has upgraded the database since the branch began. A range shows only what the branch changes.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1"}
  db: {image: "postgres:16", volumes: ["data:/var/lib/postgresql/data"]}
volumes: {data: {}}
END
commit
git branch topic
sed -i 's/:16/:17/; /  db:/i\  # swarm-plan: ignore[image-major-jump: 17] dumped and loaded' stack.yml; commit
run diff topic; lacks behind
git checkout -q topic
sed -i s/web:1/web:2/ stack.yml; commit
for revision in main main..HEAD; do
    run diff $revision; exits 1; says '1 commit behind .main.*main\.\.\.HEAD'; says '17 → 16'
done
for range in main...HEAD main... main...topic '--git main...HEAD'; do
    # shellcheck disable=SC2086
    run diff $range; exits 0; says 'web:1 → 2'; lacks 'behind|postgres'
done
run check --new=main...HEAD; exits 0
run diff topic...main; exits 0; says '16 → 17'; lacks 'web:1 → 2'
