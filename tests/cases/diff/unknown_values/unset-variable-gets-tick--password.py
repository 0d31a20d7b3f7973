"""Nothing sets MAIL_PASSWORD, so a release from this shell replaces the running password with an empty one. The report on
the new image must not be a tick, and says that the variable has no value."""
from mocks import Engine, commit, put, run

STACK = """
services:
  mailer:
    image: example/mailer:%s
    environment:
      MAIL_PASSWORD: %s
    deploy: {replicas: 2}
"""
put("stack.yml", STACK % ("2.0", "${MAIL_PASSWORD}"))
commit()
Engine().deploy(STACK % ("2.0", "Hn4xRq81vTzw"))
put("stack.yml", STACK % ("2.1", "${MAIL_PASSWORD}"))
result = run("diff --live --images=false").hides("Hn4xRq81vTzw")
result.verdict("?")
result.says(r"(not set|unset|no value|not checked|unknown|needs?)[^.]{0,80}MAIL_PASSWORD|MAIL_PASSWORD[^.]{0,40}(not set|unset|no value|not checked|unknown)")
