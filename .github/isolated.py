#!/usr/bin/env python3
"""Runs swarm-plan without the variables of the job, which a pull request could put into a stack file.

Usage: isolated.py SWARM-PLAN COMMAND [ARGUMENTS...]. The inputs of the action add arguments. SWARM_PLAN_VARIABLES lists
the variables of the stack: each line is `NAME=value`, or names whose values come from the environment.
"""
import glob
import os
import re
import shlex
import subprocess
import sys

import checkout

# The variables that the program needs to find Git, Docker, a registry and the checkout, and the one for its log.
TOOLS = """
PATH HOME LANG LC_ALL TMPDIR NO_COLOR SOURCE_DATE_EPOCH GITHUB_WORKSPACE XDG_CACHE_HOME XDG_CONFIG_HOME
SYSTEMROOT USERPROFILE APPDATA LOCALAPPDATA PATHEXT TEMP TMP
DOCKER_HOST DOCKER_CONTEXT DOCKER_CONFIG DOCKER_CERT_PATH DOCKER_TLS_VERIFY SSH_AUTH_SOCK SSL_CERT_FILE SSL_CERT_DIR
HTTP_PROXY HTTPS_PROXY NO_PROXY http_proxy https_proxy no_proxy SWARM_PLAN_LOG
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
    listed = {name: os.environ[name] for name in names if name in os.environ}
    return {**checkout.as_variables(checkout.trust()), **listed, **values}


def written_arguments():
    """Returns the words of the input `args`, with the quotes of a shell. Exits if a quote is not closed."""
    try:
        return shlex.split(os.environ.get("SWARM_PLAN_ARGS", ""))
    except ValueError as error:
        print(f"::error::the input 'args' of swarm-plan cannot be read: {str(error).lower()}")
        sys.exit(2)


def expanded(word):
    """Returns the paths that a pattern matches, or else the word itself."""
    paths = [] if word.startswith("-") or os.path.lexists(word) else sorted(glob.glob(word, recursive=True))
    # A pull request can name a file like an option.
    return [f"./{it}" if it.startswith("-") else it for it in paths] or [word]


def arguments(more):
    """Returns the arguments of `check` that the inputs of the action ask for, followed by `more`."""
    args = [it for word in written_arguments() for it in expanded(word)]
    given = {it.partition("=")[0] for it in [*args, *more]}
    if "--fail-on" not in given and os.environ.get("SWARM_PLAN_FAIL_ON"):
        args += ["--fail-on", os.environ["SWARM_PLAN_FAIL_ON"]]
    if "--images" not in given:
        args.append(f"--images={os.environ.get('SWARM_PLAN_IMAGES') or 'false'}")
    return [*args, *more]


if __name__ == "__main__":
    sys.exit(subprocess.run([*sys.argv[1:3], *arguments(sys.argv[3:])], env=environment()).returncode)
