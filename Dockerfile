# One image for a single server and for the machines of a cluster (docs/operating/containers.md).
# The server runs on this base's Node, and functions on its Debian's Python, here 3.13.
# Name a digest to build the same image again.
ARG BASE=node:24-trixie-slim

FROM ${BASE} AS build
WORKDIR /opt/stormglass
COPY . .
RUN node tools/launch/package/build-copy.mjs --this-node

# With this base's npm and with pip, the server installs the packages of functions.
FROM ${BASE}
RUN apt-get update \
 && apt-get install -y --no-install-recommends bubblewrap ca-certificates python3 python3-pip python-is-python3 tini \
 && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/stormglass /opt/stormglass
RUN ln -s /opt/stormglass/tools/launch/package/stormglass.mjs /usr/local/bin/stormglass \
 && python3 -m compileall -q /opt/stormglass/packages/functions/src/python \
 && install -d -o 1000 -g 1000 -m 0700 /data

# A number, because Kubernetes cannot tell from a name that it is not root.
USER 1000:1000
WORKDIR /data
ENV HOST=0.0.0.0 DATA_DIR=/data/stormglass
VOLUME /data
# The API, HTTP endpoints, and links between machines.
EXPOSE 4600 4601 4700
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 \
  CMD ["node", "/opt/stormglass/tools/launch/health-check.mjs"]
# tini collects the processes that a crashed server leaves behind.
ENTRYPOINT ["tini", "--", "stormglass"]
