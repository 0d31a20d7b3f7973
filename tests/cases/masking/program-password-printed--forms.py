"""The passwords of Redis users, Sentinel and JAAS are masked however they are written, with files and with a swarm."""
from edits import diff_of, web
from mocks import Engine, put, run

KEY = "Rt5kQp93WxN"
JAAS = "org.apache.kafka.common.security.plain.PlainLoginModule required"
PLAIN = web("stop_signal: SIGTERM", image="redis:7.4")
SETTINGS = (
    f"command: redis-server --user shop on '>{KEY}' ~* +@all",
    f'command: ["redis-server","--user","shop",">{KEY}","on","allkeys"]',
    f'command:\n      - --user\n      - shop\n      - "on"\n      - ">{KEY}"',
    f"environment: {{REDIS_ARGS: '--user shop on >{KEY} +@read'}}",
    f"command: [sh, -c, 'redis-cli ACL SETUSER shop on \">{KEY}\"']",
    f"command: [redis-server, /s.conf, --sentinel, auth-pass, main, {KEY}]",
    f"command: [sh, -c, 'echo \"sentinel auth-pass main {KEY}\" >> /s.conf']",
    f"command: [sh, -c, 'echo masterauth {KEY} >> /s.conf']",
    f"environment: {{KAFKA_JAAS: '{JAAS} username=\"ann\" user_bob=\"{KEY}\";'}}",
    f'environment: {{KAFKA_JAAS: "{JAAS} user_bob=\\"{KEY}\\";"}}',
    f"environment: {{FEED: 'https://example.org/feed?u=ann&k={KEY}Yu7bNc41Zd'}}",
    f"command: [curl, 'https://example.org/private/{KEY}Yu7bNc41Zd.ics']",
)
for setting in SETTINGS:
    diff_of(PLAIN, "stop_signal: SIGTERM", setting).says(r"\*\*\*").hides(KEY)

engine = Engine()
put("stack.yml", PLAIN)
for setting in (SETTINGS[0], SETTINGS[5], SETTINGS[-1]):
    engine.deploy(PLAIN.replace("stop_signal: SIGTERM", setting))
    run("diff --live --images=false shop").says("command").hides(KEY)

# A redirection is no password, and a reviewer needs to see a commit.
diff_of(PLAIN, "stop_signal: SIGTERM", "command: [sh, -c, 'serve --user shop >serve.log']").says(r">serve\.log")
COMMIT = "9f3c1a7be2d84c05b6a1f0e97d3c28b45e6d7a10"
diff_of(PLAIN, "stop_signal: SIGTERM", f"environment: {{THEME: 'https://example.org/archive/{COMMIT}.zip'}}").says(COMMIT)
