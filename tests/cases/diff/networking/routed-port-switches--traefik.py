"""Traefik uses a new port label for the old tasks too, so even a consistent change of the port loses requests."""
from edits import diff_of, web

STACK = web("environment: {PORT: 3000}", "healthcheck: {test: /bin/ready}", "deploy:", "  replicas: 3", "  labels:",
            "    - traefik.http.routers.web.rule=Host(`shop.example.org`)", "    - traefik.swarm.lbswarm=true",
            "    - traefik.http.services.web.loadbalancer.server.port=3000")
diff_of(STACK, "3000", "4000").verdict("✓").says("Traefik uses the new port for the old tasks").lacks("without downtime")
diff_of(STACK, "4.2", "4.3").says("without downtime")
