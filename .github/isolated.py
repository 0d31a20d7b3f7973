#!/usr/bin/env python3
"""Runs swarm-plan without the variables of the job, which a pull request could put into a stack file.

Usage: isolated.py SWARM-PLAN [ARGUMENTS...]. SWARM_PLAN_VARIABLES lists the variables of the stack: each line is
`NAME=value`, or names whose values come from the environment.
"""
import os
import re
import subprocess
import sys

# The variables that the program needs to find Git, Docker, a registry and the checkout.
TOOLS = """
PATH HOME LANG LC_ALL TMPDIR NO_COLOR SOURCE_DATE_EPOCH GITHUB_WORKSPACE XDG_CACHE_HOME XDG_CONFIG_HOME
SYSTEMROOT USERPROFILE APPDATA LOCALAPPDATA PATHEXT TEMP TMP
DOCKER_HOST DOCKER_CONTEXT DOCKER_CONFIG DOCKER_CERT_PATH DOCKER_TLS_VERIFY SSH_AUTH_SOCK SSL_CERT_FILE SSL_CERT_DIR
HTTP_PROXY HTTPS_PROXY NO_PROXY http_proxy https_proxy no_proxy
""".split()


def environment():
    """Returns the environment for swarm-plan."""
    names, values = list(TOOLS), {}
    for line in os.environ.get("SWARM_PLAN_VARIABLES", "").splitlines():
        name, equals, value = line.strip().partition("=")
        if equals:
            values[name.strip()] = value
        else:
            names += re.findall(r"[^\s,]+", name)
    return {name: os.environ[name] for name in names if name in os.environ} | values


if __name__ == "__main__":
    sys.exit(subprocess.run(sys.argv[1:], env=environment()).returncode)
