"""A word that is a password only by its variable's name stays as it is where a path has it."""
from mocks import Engine, run

Engine().deploy("""
    services:
      web:
        image: example/web:1.4
        command: serve --root /app/public
        environment: {SNMP_COMMUNITY: public, VISIBILITY: public}
""")
run("export shop").exits(0).says(r"\$\{SNMP_COMMUNITY:\?\}").says("/app/public").says("VISIBILITY: public")
