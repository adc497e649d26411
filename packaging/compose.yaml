# A closed cluster on one machine: three nodes, the web tier, a media server and PostgreSQL. It needs the image of ./package.
#
#   docker compose up -d                  makes keys and passwords at the first start
#   docker compose run --rm link          prints the first administrator's link
#   docker compose run --rm ctl cluster   any `centralita ctl` command, as the operator
#
# Browsers warn of the pages' certificate until they trust: docker compose exec web cat /run/centralita/ca.crt
# For calls through a trunk, set CENTRALITA_MEDIA_HOST to this machine's address: docs/operate/media-servers.md
# For agents behind strict firewalls, start coturn and set CENTRALITA_TURN_SERVERS: docs/operate/turn.md
# Keep a copy of the volume `authority`: without its messages.key no message can be read.
name: centralita

x-centralita: &centralita
  image: ${CENTRALITA_IMAGE:-centralita:0.1.0}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

# Root owns new volumes, and so the keys. The other containers read their copies by the group.
x-keeper: &keeper
  <<: *centralita
  user: "0:10001"

x-server: &server
  <<: *centralita
  restart: unless-stopped
  stop_grace_period: 60s
  ulimits: {nofile: 65536}
  healthcheck:
    test: [CMD, busybox, wget, -q, -O, /dev/null, "http://127.0.0.1:7401/readyz"]
    interval: 3s
    timeout: 3s
    start_period: 2m

x-node: &node
  <<: *server
  depends_on:
    keys: {condition: service_completed_successfully}
  environment:
    CENTRALITA_DATA: /var/lib/centralita
    CENTRALITA_LISTEN: 0.0.0.0:7400
    CENTRALITA_HEALTH: 0.0.0.0:7401
    CENTRALITA_JOIN: &nodes node1:7400,node2:7400,node3:7400
    CENTRALITA_BOOTSTRAP_EXPECT: "3"
    CENTRALITA_TLS_CERT: /run/centralita/node.crt
    CENTRALITA_TLS_KEY: /run/centralita/node.key
    CENTRALITA_TLS_CA: /run/centralita/ca.crt
    CENTRALITA_TOKEN_KEYS: /run/centralita/keys.json

x-operator: &operator
  <<: *keeper
  profiles: [tools]
  depends_on:
    web: {condition: service_healthy}
  networks: [default, database]
  volumes: ["authority:/authority:ro", "web-keys:/run/centralita:ro"]
  environment:
    CENTRALITA_TARGET: *nodes
    CENTRALITA_TLS_CA: /authority/ca.crt
    CENTRALITA_WEB_URL: &url ${CENTRALITA_WEB_URL:-https://127.0.0.1:7480}

services:
  # Makes what is missing, and renews the certificates for a year.
  keys:
    <<: *keeper
    network_mode: none
    volumes: ["authority:/authority", "node-keys:/node", "web-keys:/web", "media-keys:/media-server", "database-keys:/database"]
    entrypoint:
      - sh
      - -euc
      - |
        umask 077
        cd /authority

        # put FILE MODE: writes the standard input, whole or not at all.
        put() {
          cat >"$$1.new"
          busybox chmod "$$2" "$$1.new"
          mv "$$1.new" "$$1"
        }
        password() { head -c 32 /dev/urandom | busybox sha256sum | head -c 48; }

        [ -f ca.key ] || centralita certs ca --dir .
        [ -f operator.key ] || centralita token key --key operator.key --keys keys.json
        [ -f tier.key ] ||
          centralita token key --key tier.key --keys keys.json --role administrator,supervisor,agent,service
        [ -f messages.key ] || head -c 32 /dev/urandom | busybox base64 | put messages.key 600
        [ -f postgres.password ] || password | put postgres.password 600
        [ -f store.password ] || password | put store.password 600
        [ -f media.secret ] || password | put media.secret 600
        [ -f turn.secret ] || password | put turn.secret 600
        centralita certs web --name media --dir . --host media
        centralita certs node --dir . --host node1,node2,node3
        centralita certs web --dir . --host 127.0.0.1,localhost,web

        for file in ca.crt keys.json node.crt node.key; do put "/node/$$file" 640 <"$$file"; done
        for file in ca.crt keys.json web.crt web.key tier.key messages.key media.secret turn.secret; do put "/web/$$file" 640 <"$$file"; done
        for file in ca.crt keys.json media.crt media.key media.secret; do put "/media-server/$$file" 640 <"$$file"; done
        store=$$(cat store.password)
        printf '%s\n' \
          "store = 'postgres://centralita:$$store@postgres/centralita?sslmode=disable'" \
          "store_key_file = '/run/centralita/messages.key'" | put /web/store.toml 640

        # For PostgreSQL's own user. No other container has this volume.
        put /database/password 644 <postgres.password
        printf '%s\n' \
          "CREATE ROLE centralita LOGIN PASSWORD '$$store';" \
          "CREATE DATABASE centralita OWNER centralita;" | put /database/centralita.sql 644
        sync

  node1:
    <<: *node
    command: [serve, "--advertise=node1:7400"]
    volumes: ["node1:/var/lib/centralita", "node-keys:/run/centralita:ro"]
  node2:
    <<: *node
    command: [serve, "--advertise=node2:7400"]
    volumes: ["node2:/var/lib/centralita", "node-keys:/run/centralita:ro"]
  node3:
    <<: *node
    command: [serve, "--advertise=node3:7400"]
    volumes: ["node3:/var/lib/centralita", "node-keys:/run/centralita:ro"]

  postgres:
    image: docker.io/library/postgres:17
    restart: unless-stopped
    shm_size: 256mb
    depends_on:
      keys: {condition: service_completed_successfully}
    networks: [database]
    volumes: ["database:/var/lib/postgresql/data", "database-keys:/docker-entrypoint-initdb.d:ro"]
    environment:
      POSTGRES_PASSWORD_FILE: /docker-entrypoint-initdb.d/password
    healthcheck:
      # By TCP, which stays closed until the database is made.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=postgres]
      interval: 3s
      start_period: 2m

  web:
    <<: *server
    command: [web]
    depends_on:
      node1: {condition: service_healthy}
      node2: {condition: service_healthy}
      node3: {condition: service_healthy}
      postgres: {condition: service_healthy}
    networks: [default, database]
    ports: ["127.0.0.1:7480:7480"]
    volumes: ["web-keys:/run/centralita:ro"]
    environment:
      CENTRALITA_CONFIG: /run/centralita/store.toml
      CENTRALITA_TARGET: *nodes
      CENTRALITA_WEB: 0.0.0.0:7480
      CENTRALITA_WEB_URL: *url
      CENTRALITA_WEB_PROXIES: "${CENTRALITA_WEB_PROXIES:-}"
      CENTRALITA_SMTP: "${CENTRALITA_SMTP:-}"
      CENTRALITA_HEALTH: 0.0.0.0:7401
      CENTRALITA_TLS_CERT: /run/centralita/web.crt
      CENTRALITA_TLS_KEY: /run/centralita/web.key
      CENTRALITA_TLS_CA: /run/centralita/ca.crt
      CENTRALITA_TOKEN_KEYS: /run/centralita/keys.json
      CENTRALITA_TOKEN_SIGNING_KEY: /run/centralita/tier.key
      CENTRALITA_MEDIA_SERVERS: media:7490
      CENTRALITA_MEDIA_SECRET_FILE: /run/centralita/media.secret
      CENTRALITA_TURN_SERVERS: "${CENTRALITA_TURN_SERVERS:-}"
      CENTRALITA_TURN_SECRET_FILE: /run/centralita/turn.secret

  # Docker starts a process for each published port, so the range is small. Each SIP phone or caller takes two ports.
  media:
    <<: *server
    command: [media]
    depends_on:
      keys: {condition: service_completed_successfully}
    ports:
      - "${CENTRALITA_MEDIA_HOST:-127.0.0.1}:7491:7491"
      - "${CENTRALITA_MEDIA_HOST:-127.0.0.1}:7491:7491/udp"
      - "${CENTRALITA_MEDIA_HOST:-127.0.0.1}:20000-20059:20000-20059/udp"
    volumes: ["media-keys:/run/centralita:ro"]
    environment:
      CENTRALITA_MEDIA_LISTEN: 0.0.0.0:7490
      CENTRALITA_MEDIA_PUBLIC_ADDRESS: "${CENTRALITA_MEDIA_HOST:-127.0.0.1}"
      CENTRALITA_MEDIA_RTP_PORTS: 20000-20059
      CENTRALITA_MEDIA_SECRET_FILE: /run/centralita/media.secret
      CENTRALITA_HEALTH: 0.0.0.0:7401
      CENTRALITA_TLS_CERT: /run/centralita/media.crt
      CENTRALITA_TLS_KEY: /run/centralita/media.key
      CENTRALITA_TLS_CA: /run/centralita/ca.crt
      CENTRALITA_TOKEN_KEYS: /run/centralita/keys.json

  # Creates the first account, named as the argument says, unless it exists.
  link:
    <<: *operator
    entrypoint:
      - sh
      - -euc
      - |
        CENTRALITA_TOKEN=$$(centralita token issue --key /authority/operator.key --role operator --name compose)
        export CENTRALITA_TOKEN
        accounts=$$(centralita ctl --json list accounts)
        case $$accounts in
          *'"acct_1"'*) ;;
          *) centralita ctl create account "$${1:-Company}" >&2 ;;
        esac
        exec centralita store link --config /run/centralita/store.toml --account acct_1
      - link

  ctl:
    <<: *operator
    entrypoint:
      - sh
      - -euc
      - |
        CENTRALITA_TOKEN=$$(centralita token issue --key /authority/operator.key --role operator --name compose)
        export CENTRALITA_TOKEN
        exec centralita ctl "$$@"
      - ctl

networks:
  database: {internal: true}

volumes:
  authority:
  node-keys:
  web-keys:
  media-keys:
  database-keys:
  node1:
  node2:
  node3:
  database:
