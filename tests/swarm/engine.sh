#!/usr/bin/env bash
# Unpacks the Docker Engine of a Debian suite, and Debian's registry, without installing them.
#
# Usage: engine.sh SUITE. Prints the directory with the programs, which is kept for the next run.
# The packages come from the Debian mirror that this machine already uses.
set -euo pipefail

suite=$1
cache="${XDG_CACHE_HOME:-$HOME/.cache}/swarm-plan-lab"
mkdir -p "$cache"
exec 8> "$cache/lock"
flock 8

if [ ! -d "$cache/$suite" ]; then
    work=$(mktemp -d "$cache/download.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    mkdir -p lists/partial cache/archives/partial bin
    # shellcheck disable=SC2016
    mirror() { apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p; }
    [ -n "$(mirror)" ] || apt-get update -qq >&2
    # The runc of a newer suite needs a newer C library, so it comes from the machine's own suite.
    own=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
    for name in $(printf '%s\n' "$suite" "$own" | sort -u); do
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(mirror) $name main"
    done > sources.list
    apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=/dev/null
        -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" -o APT::Sandbox::User=root
        -o Acquire::Languages=none -o Acquire::Retries=3
        -o Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false)
    "${apt[@]}" update >&2
    "${apt[@]}" download {docker.io,containerd}/"$suite" {runc,tini,docker-registry}/"$own" >&2
    for package in ./*.deb; do dpkg-deb -x "$package" root; done
    for program in dockerd docker-proxy containerd containerd-shim-runc-v2 runc docker-registry; do
        mv "$(find root -type f -name "$program" -path '*bin/*')" bin/
    done
    mv root/usr/bin/tini-static bin/docker-init
    mv bin "$cache/$suite"
fi
echo "$cache/$suite"
