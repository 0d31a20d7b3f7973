"""A password by position, or as `name value`, counts in the text that a script carries, and not in its code."""
import json
import subprocess
import sys

from mocks import put

PASSWORD = "wT7rk2Lq9ZpX4mVc"
CODE = [
    'read_token "vault7-Kq2mZx9"',
    "get_password shop_db_2024",
    "get_secret db_password:v2",
    r"""echo "$ANSWER" | sed 's/{"token":"\(.*\)"}/\1/'""",
    "sed 's/password: old1/password: new/' /a | wc -l",
    '[ -n "$HOST" ] || URL=http://search.example.org:9200',
    '[[ -z $URL ]] && URL=amqp://queue:5672/shop',
    'setup() {\n    load_secret "shop_api_key_v2"\n}',
    'LOGIN=$(\n    get_password shop_db_2024\n)',
    "sh -c '\nget_password shop_db_2024\n'",
    'cat > /run.sh <<END\n#!/bin/sh\nget_password shop_db_2024\nEND',
    'cat > /a <<END\nport 1\nEND\nget_password shop_db_2024',
    'echo "password changed" >> /tmp/state',
    'echo "Password changed." | mail -s backup root',
    'echo "password reset-done!" >> /tmp/state',
    'echo "[start] waiting:db5432" >> /tmp/state',
    'echo "requirepass $PASSWORD" >> /tmp/redis.conf',
]
TEXT = [
    f"cat > ~/.pgpass <<END\ndb:5432:shop:shop:{PASSWORD}\nEND",
    f"if true; then\n\tcat <<-'END' | tee /a\n\t[smtp.example.org]:587 shop:{PASSWORD}\n\tEND\nfi",
    f"CONF=$(cat <<END\nrequirepass {PASSWORD}\nEND\n)",
    f'CONF="port 1\nrequirepass {PASSWORD}\n"',
    f'echo "\nrequirepass {PASSWORD}\n" > /a',
    f'echo "requirepass {PASSWORD}" >> /tmp/redis.conf',
    f"echo $A; echo requirepass {PASSWORD} >> /tmp/redis.conf",
    f"printf 'port 1\\nrequirepass {PASSWORD}\\n' > /a",
    f'{{\n    echo "machine $HOST login shop password {PASSWORD}"\n}} > ~/.netrc',
    f"echo 'shop : PSK \"{PASSWORD}\"' | tee /etc/ipsec.secrets",
    f"redis-cli config set \\\n    requirepass {PASSWORD}",
    f"serve \\\n    --password {PASSWORD}",
    f"sed 's/password: old1/password: {PASSWORD}/' /a > /b",
    f"DB_PASSWORD={PASSWORD}",
    f'[ -z "$URL" ] && URL=postgres://shop:{PASSWORD}@db/shop',
]


def has_finding(name: str, text: str) -> bool:
    put(name, text + "\n")
    put("stack.yml", f"services:\n  app: {{image: example/app:1, configs: [start]}}\nconfigs:\n  start: {{file: {name}}}\n")
    command = [sys.argv[1], "check", "--format", "json", "stack.yml"]
    report = json.loads(subprocess.run(command, capture_output=True, check=False).stdout)
    return any(it["rule"] == "secret-in-config" for it in report["findings"])


wrong = [it for it in CODE if has_finding("start", f"#!/bin/bash\n{it}")]
wrong += [it for it in TEXT if not has_finding("start", f"#!/bin/bash\n{it}")]
assert not wrong, wrong

# Without a `#!` line, only its name makes a file a script.
assert not has_finding("start.sh", "get_password shop_db_2024")
assert has_finding("start.sh", TEXT[0])
assert has_finding("start.conf", "get_password shop_db_2024")
