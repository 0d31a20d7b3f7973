# A comment without a colon still passes, and each report names what it silences.
. "$LIB/hooks.sh"
shop_with_database
sed -i 's/15.8/15.8  # swarm-plan: ignore[image-major-jump] migrated from 14/' stack.yml
commit
sed -i s/15.8/16.4/ stack.yml
hook --fail-on warning; exits 0; says 'Ignored by a comment: PostgreSQL 16 .*stack.yml:5'
run check --changed; exits 0; says 'Ignored by a comment: PostgreSQL 16'
for format in human markdown html; do
    run diff HEAD --fail-on warning --format $format; exits 0; says 'Ignored by a comment: PostgreSQL 16'
done
