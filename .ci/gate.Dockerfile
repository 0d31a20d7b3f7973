# A machine for `.ci/run all`, with the tools that the steps don't install themselves.
# It has to be Debian, because the lab takes its Docker Engines from Debian's suites.
# Rust is pinned, because each version of Clippy adds warnings, and the gate denies them.
FROM rust:1.100-bookworm

COPY --from=node:26-bookworm /usr/local/ /usr/local/
# The version whose results the conformance tests have recorded.
COPY --from=docker:28.2.2-cli /usr/local/bin/docker /usr/local/bin/
COPY --from=docker:28.2.2-cli /usr/local/libexec/docker/cli-plugins/docker-buildx /usr/local/libexec/docker/cli-plugins/
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY --from=hashicorp/terraform:1.17 /bin/terraform /usr/local/bin/

RUN apt-get update -qq \
    && apt-get install -y -qq --no-install-recommends gettext-base jq procps python3-venv python3-yaml \
    && rustup component add rustfmt clippy

# The checkout is mounted here, and belongs to another user.
WORKDIR /swarm-plan
RUN git config --system safe.directory /swarm-plan
