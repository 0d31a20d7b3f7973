# swarm-plan, with Git for comparing revisions. Usage: docker run --rm -v "$PWD:/work:ro" swarm-plan check
FROM rust:1.100-alpine AS build
RUN apk add --no-cache musl-dev
WORKDIR /source
COPY . .
RUN cargo build --release --locked --bin swarm-plan

# The binary, in a directory named after its architecture. A release replaces this stage with prebuilt binaries.
FROM scratch AS programs
ARG TARGETARCH
COPY --from=build /source/target/release/swarm-plan /$TARGETARCH/swarm-plan
COPY LICENSE-* /$TARGETARCH/

FROM alpine:3.25 AS shell
# The mounted repository belongs to another user, so Git has to be told to trust it. It is only read.
RUN apk add --no-cache git && git config --system --add safe.directory '*'
ARG TARGETARCH
COPY --from=programs /$TARGETARCH/swarm-plan /usr/local/bin/swarm-plan
COPY --from=programs /$TARGETARCH/LICENSE* /usr/share/licenses/swarm-plan/
USER 65534
WORKDIR /work
ENTRYPOINT ["swarm-plan"]
CMD ["check"]
