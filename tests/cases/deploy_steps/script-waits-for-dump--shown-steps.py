"""`--show steps` lists the stops of the script, so it starts with the one for the writers and the dump. Its JSON keeps its
fields."""
import re

from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import LIVE, running

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", MOVED)
commit()
answer = run(f"{LIVE} --show steps --format json -c stack.yml shop").exits(0)
first = answer.report["release"]["steps"][0]
answer.expect(first["action"] != "deploy", f"starts with the step `{first['text']}`")
answer.expect(re.search("dump|stop|scale", first["text"], re.IGNORECASE), "does not say what to do before the database is replaced")
