# `docker compose config` adds quotes that the file does not have, so "remove the quotes" alone is no help.
. "$LIB/lib.sh"
for message in 'ports.0.published must be a integer' 'secrets.0.mode must be a number' 'volumes.0.tmpfs.size must be a integer'; do
    run explain "services.web.$message"; exits 0; says 'docker compose config`, which adds'; says 'directly'
done
