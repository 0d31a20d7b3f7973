# `--select` makes `--fix` apply the fixes of a rule that is off and only info.
. "$LIB/lib.sh"
echo 'listen 80' | put site.conf
put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.0", configs: [site]}
configs:
  site: {file: ./site.conf}
YAML
for content in 'listen 80' 'listen 81'; do
    echo "$content" > site.conf
    run check --fix --unsafe-fixes --select config-not-versioned; exits 0
    hash=$("${PYTHON:-python3}" -c 'import hashlib; print(hashlib.sha256(open("site.conf", "rb").read()).hexdigest()[:12])')
    grep -q "name: .*$hash" stack.yml || fail "the name lacks the hash of the content"
done
