"""The editor knows the anchors of a file that the deploy joins with the open one, and marks a mistake where it is."""
from editing import Window, commit

commit({
    "deploy.sh": "cat common.yml stack.yml | docker stack deploy -c - shop\n",
    "common.yml": "x-policy: &policy\n  restart_policy: {conditon: any}\n",
    "stack.yml": 'services:\n  web: {image: "example/web:1.4", deploy: *policy, networks: [back]}\n',
})
assert Window("stack.yml").rules() == ["undefined-network"]
assert Window("common.yml").rules() == ["unknown-key"]
