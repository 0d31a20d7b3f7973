"""Certbot gets a delay between its runs, because as a job it would let the certificates expire."""
from variants import findings_of

STACK = "services:\n  certbot:\n    image: certbot/dns-cloudflare:v3.0.1\n    command: renew\n"
RULE = "one-shot-repeated"
[finding] = findings_of(RULE, STACK)
assert "restart_policy.delay" in finding["help"] and not finding.get("fix"), finding

assert not findings_of(RULE, STACK + "    deploy: {restart_policy: {delay: 12h}}\n")
assert not findings_of(RULE, STACK + "    deploy: {restart_policy: {condition: none}}\n")
assert not findings_of(RULE, STACK, "command: renew", "entrypoint: [sh, -c, 'while :; do sleep 12h; certbot renew; done']")
assert not findings_of(RULE, STACK + "    deploy: {replicas: 0}\n")
assert not findings_of(RULE, STACK, "command: renew", "entrypoint: sh -c '${WAIT}; certbot renew'")
