"""The env file needed no step before, so an old task with an unknown source does not excuse its first placeholder."""
from pathlib import Path

from editing import commit, soon
from typist import Typist

commit({
    "stack.yml": "services:\n  web:\n    image: example/web:1.4\n    env_file: web.env\n",
    "deploy.sh": "docker stack deploy -c stack.yml shop\n",
    "web.env": "REGION=east\n",
    "tasks/files.yml": '- ansible.builtin.template:\n    src: "{{ item }}"\n    dest: /srv/\n  loop: "{{ templates }}"\n',
})
Path("web.env").write_text("REGION={{ region }}\n")
window = Typist()
assert window.rules() == []
window.open("web.env")
window.document = {"uri": Path("web.env").resolve().as_uri()}
soon(window.rules, ["invalid-template"])
