# Three machines on one PostgreSQL, behind a proxy (docs/operating/containers.md).
#
#   printf 'STORMGLASS_TOKEN=%s\nPOSTGRES_PASSWORD=%s\nPOSTGRES_VERSION=18\n' $(openssl rand -hex 24) $(openssl rand -hex 24) > .env
#   docker compose up --build
x-machine: &machine
  build:
    context: .
    args: [BASE]
  restart: unless-stopped
  # Runs get 25 s to finish, and closing 8 s.
  stop_grace_period: 45s
  depends_on:
    postgres:
      condition: service_healthy
  # Any setting of the server may stand there.
  env_file:
    - path: .env
      required: false
  environment:
    # The image and the proxy rely on these, whatever .env says for a server beside them.
    HOST: 0.0.0.0
    PORT: 4600
    ENDPOINTS_PORT: 4601
    DATA_DIR: /data/stormglass
    # Part of a URL, so the password has only letters and digits.
    ENGINE: postgres://stormglass:${POSTGRES_PASSWORD:?Put POSTGRES_PASSWORD into .env}@postgres/stormglass?sslmode=disable
    STORMGLASS_TOKEN: ${STORMGLASS_TOKEN:?Put STORMGLASS_TOKEN into .env}
    SECRETS_KEY: ${SECRETS_KEY:-}
    ENDPOINTS_URL: ${ENDPOINTS_URL:-}
    TRUSTED_PROXIES: ${TRUSTED_PROXIES:-}
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}
    # These are also passed on from the shell.
    JAIL:
    PYTHON_UNJAILED:
    PYTHON_MEMORY_MB:
    PACKAGES:
    PIP_INDEX_URL:
    PIP_EXTRA_INDEX_URL:
    PIP_FIND_LINKS:
    PIP_NO_INDEX:
    PIP_TRUSTED_HOST:
    PIP_PROXY:
    PIP_CERT:
  cap_drop: [ALL]
  # Docker's own two profiles forbid the namespaces and mounts of the jails, without which Python is refused.
  security_opt:
    - no-new-privileges:true
    - seccomp=./deploy/seccomp.json
    - apparmor=unconfined

services:
  machine-a: *machine
  machine-b: *machine
  machine-c: *machine

  postgres:
    # A volume opens only in the major version that made it, and those of earlier installations have 15.
    image: postgres:${POSTGRES_VERSION:-15}
    restart: unless-stopped
    environment:
      # The image's own folder differs from version to version.
      PGDATA: /pgdata
      POSTGRES_USER: stormglass
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?Put POSTGRES_PASSWORD into .env}
    volumes:
      - postgres:/pgdata
    healthcheck:
      # Over TCP, because the server that initialises the database listens only on its socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=stormglass]
      interval: 2s
      retries: 30

  proxy:
    image: haproxy:2.8
    restart: unless-stopped
    depends_on: [machine-a, machine-b, machine-c]
    volumes:
      - ./deploy/compose/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    ports:
      # The proxy speaks plain HTTP, so other computers get in only if you ask for it.
      - ${LISTEN_ON:-127.0.0.1}:4600:4600
      - ${LISTEN_ON:-127.0.0.1}:4601:4601

volumes:
  postgres:
