# syntax=docker/dockerfile:1

# `build` compiles the program like `make release`. `packed` takes a finished one from the context, for `make image`.
ARG SOURCE

FROM rust:1.100-bookworm AS build
RUN apt-get update \
    && apt-get install -y --no-install-recommends libclang-dev python3 \
    && rm -rf /var/lib/apt/lists/*
COPY scripts/tool /usr/local/bin/
RUN tool /usr/local cargo-about cargo-auditable mdbook
WORKDIR /src
COPY . .
# The caches are kept between builds, so only the first one compiles RocksDB.
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/target,sharing=locked \
    CARGO_TARGET_DIR=/target cargo auditable build --release --locked --package aegis --features jemalloc \
    && scripts/manual /out/doc && strip -o /out/aegis /target/release/aegis \
    && cargo about generate --locked --fail --config config/packages/about.toml config/packages/about.hbs >/out/doc/THIRD-PARTY-LICENSES

FROM scratch AS packed
COPY . /out

FROM ${SOURCE:-build} AS program

FROM debian:bookworm-slim
# Webhooks, logins and traces need the certificates of public authorities. The health check and the first vote need curl and jq.
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates curl jq tini \
    && rm -rf /var/lib/apt/lists/*
# OpenShift chooses any user, with the group 0.
RUN useradd --uid 10001 --user-group --home-dir /var/lib/aegis --no-create-home --shell /usr/sbin/nologin aegis \
    && install -d -o aegis -g 0 -m 770 /var/lib/aegis
COPY --from=program /out/aegis /usr/local/bin/aegis
COPY --from=program /out/doc /usr/share/doc/aegis
ARG VERSION
ARG REVISION
LABEL org.opencontainers.image.title=Aegis org.opencontainers.image.licenses=Apache-2.0 \
    org.opencontainers.image.version=${VERSION} org.opencontainers.image.revision=${REVISION}
USER 10001:10001
# The folder of one node that `aegis init` has created, with node.toml, keys, certificates and data.
WORKDIR /var/lib/aegis
VOLUME /var/lib/aegis
# Clients, other nodes, events.
EXPOSE 8003 8004 8006
# This needs no token. If the node listens elsewhere, set AEGIS_ENDPOINT.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s --retries=3 \
    CMD node=${AEGIS_ENDPOINT:-http://127.0.0.1:8003}; node=${node%%,*}; curl -fsSk --noproxy '*' --max-time 4 "${node%/}/readyz" || exit 1
# Process 1 ignores the signals that it does not handle, so without tini a waiting command would ignore Ctrl-C.
ENTRYPOINT ["tini", "-s", "--", "aegis"]
CMD ["serve", "--config", "/var/lib/aegis/node.toml"]
