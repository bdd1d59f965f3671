# syntax=docker/dockerfile:1
# Holdfast without a shell, without root and without any file that it does not need: `docker build -t holdfast .`
# The files come from `cargo xtask k8s image`, which makes the same image where there is no docker.
# A node needs two volumes: /var/lib/holdfast for its data, and /var/lib/holdfast-decisions for its decision log.
FROM rust:1.100-bookworm AS build
WORKDIR /holdfast
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/holdfast/target \
    cargo xtask k8s image holdfast --folder /image

FROM scratch
COPY --from=build /image /
COPY --from=build --chown=65532:65532 /image/var/lib/holdfast /var/lib/holdfast
COPY --from=build --chown=65532:65532 /image/var/lib/holdfast-decisions /var/lib/holdfast-decisions
USER 65532
WORKDIR /var/lib/holdfast
ENV PATH=/usr/bin \
    HOLDFAST_STORE__DIRECTORY=/var/lib/holdfast \
    HOLDFAST_LISTEN__HOST=::
EXPOSE 7080 7081 7082 7083
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/bin/holdfast"]
CMD ["serve"]
