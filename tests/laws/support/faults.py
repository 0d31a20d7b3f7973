"""Mistakes to add to a service, and edits that add no mistake."""
from __future__ import annotations

from collections.abc import Callable

from support.world import Tree

# Keys of a service that Docker refuses for every value of every variable.
FAULTS: dict[str, Tree] = {
    "undeclared-network": {"networks": ["bakend"]},
    "undeclared-volume": {"volumes": ["uplods:/srv/uploads"]},
    "undeclared-secret": {"secrets": ["api_kye"]},
    "unknown-key": {"enviroment": {"A": "b"}},
    "duration": {"stop_grace_period": "30 seconds"},
    "constraint": {"deploy": {"placement": {"constraints": ["node.role = worker"]}}},
    "interpolation": {"command": "sh -c 'echo $(hostname)'"},
    "missing-env-file": {"env_file": ["./setings.txt"]},
    "constraint-beside-variable": {"deploy": {"placement": {"constraints": ["node.labels.zone = ${ZONE}"]}}},
    "volume-beside-variable": {"volumes": ["uplods:/srv/${SITE}/uploads"]},
    "network-after-variable": {"networks": ["${NETWORK}", "bakend"]},
    "protocol-beside-variable": {"ports": ["${PORT}:80/tpc"]},
    "quote-beside-variable": {"command": "sh -c 'serve --name ${NAME} --quiet"},
    "global-with-variable-replicas": {"deploy": {"mode": "global", "replicas": "${COUNT}"}},
}

# Keys of a service that Docker accepts, and that get a warning or an error. NAME is the name of the stack.
TRAPS: dict[str, Tree] = {
    "loopback-port": {"ports": ["127.0.0.1:7070:8080"]},
    "heap": {"environment": {"JAVA_OPTS": "-Xmx2g"}},
    "constraint-key": {"deploy": {"placement": {"constraints": ["node.lables.zone == a"]}}},
    "host-of-web": {"networks": ["edge"], "deploy": {"labels": [
        "traefik.enable=true", "traefik.swarm.network=edge", "traefik.http.routers.extra.rule=Host(`NAME.example.org`)",
        "traefik.http.services.extra.loadbalancer.server.port=8080"]}},
    "router-of-web": {"networks": ["edge"], "deploy": {"labels": [
        "traefik.enable=true", "traefik.swarm.network=edge", "traefik.http.routers.NAME.rule=Host(`extra.example.org`)",
        "traefik.http.services.extra.loadbalancer.server.port=8080"]}},
    "host-on-other-network": {"environment": {"WEB_URL": "http://web:8000/health"}},
}

# Keys of a service that Docker accepts, with an error or warning that an owner may have lived with for years.
HABITS: dict[str, Tree] = {
    "password": {"environment": {"MAIL_PASSWORD": "k7Vq9tLm2Xw4"}},
    "open-cache": {"image": "redis:7.4", "ports": ["6379:6379"]},
    "privileged": {"privileged": True},
}

# Edits of a stack file that add no finding.
EDITS: dict[str, Callable[[str], str]] = {
    "comment-above": lambda text: "# Reviewed.\n\n" + text,
    "other-service": lambda text: text.replace("  web:\n", "  web:\n    working_dir: /srv/next\n"),
    "longer-tag": lambda text: text.replace("extra:1.0", "extra:1.1.3").replace("redis:7.4", "redis:7.4.2"),
}

EXTRA = {"image": "registry.example.org/tools/extra:1.0", "deploy": {"resources": {"limits": {"memory": "64M"}}}}
