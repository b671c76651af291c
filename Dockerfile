# syntax=docker/dockerfile:1

# The build uses the same profile and command as `make release`. The caches are kept between builds, so only the first one
# compiles RocksDB.
FROM rust:1.95-bookworm AS build
RUN apt-get update \
    && apt-get install -y --no-install-recommends libclang-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/target,sharing=locked \
    CARGO_TARGET_DIR=/target cargo build --release --locked --workspace --exclude aegis-sim --exclude aegis-simulation --exclude aegis-testkit \
    && strip -o /usr/local/bin/aegis /target/release/aegis

FROM debian:bookworm-slim
# Webhooks, logins, witnesses and collectors of traces need the certificates of public authorities.
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates \
    && rm -rf /var/lib/apt/lists/*
RUN useradd --uid 10001 --user-group --home-dir /var/lib/aegis --no-create-home --shell /usr/sbin/nologin aegis \
    && install -d -o aegis -g aegis -m 700 /var/lib/aegis
COPY --from=build /usr/local/bin/aegis /usr/local/bin/aegis
COPY LICENSE /usr/share/doc/aegis/LICENSE
USER aegis
# The folder of one node that `aegis init` has created, with node.toml, keys, certificates and data.
WORKDIR /var/lib/aegis
VOLUME /var/lib/aegis
# Clients, other nodes, events.
EXPOSE 8003 8004 8006
# Fails if the node does not answer at AEGIS_ENDPOINT, by default http://127.0.0.1:8003. If `api.open_reads` is false, set
# AEGIS_TOKEN_FILE too.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s --retries=3 \
    CMD ["aegis", "status", "--timeout", "4"]
# The node handles SIGTERM itself, also as process 1. It hands over the leadership and finishes its requests. It starts no
# other processes.
STOPSIGNAL SIGTERM
ENTRYPOINT ["aegis"]
CMD ["serve", "--config", "/var/lib/aegis/node.toml"]
