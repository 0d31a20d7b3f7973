"""A password that reads as words becomes a variable if its name suggests one. Other codes and communities stay."""
from mocks import Engine, run

Engine().deploy("""
    services:
      web:
        image: example/web:1.4
        command: [serve, --community, damson, --invite-code=teasel, --country-code, belgium]
        environment:
          ACCESS_CODE: walnut
          SNMP_COMMUNITY: plumtree
          BACKUP_PHRASE: maple meadow lantern
          LANGUAGE_CODE: flemish
          COMMUNITY_NAME: gardeners
""")
exported = run("export shop").exits(0).hides("walnut", "plumtree", "maple", "damson", "teasel")
exported.says(r"\$\{ACCESS_CODE:\?\}").says("flemish").says("gardeners").says("belgium")
