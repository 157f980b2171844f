services:
  engine:
    image: recorder
    command: node /opt/engine/recorder.cjs postgres
    restart: always
    depends_on:
      db: {condition: service_healthy}
    volumes:
      - /opt/engine/recorder.cjs:/opt/engine/recorder.cjs:ro
      - /etc/understudy/tls/authority.crt:/etc/understudy/tls/authority.crt:ro
      - ./lab:/opt/engine/lab
  db:
    image: recorder
    command: /usr/lib/postgresql/bin/postgres -D /data/db -c listen_addresses=* -c unix_socket_directories=
    user: postgres
    restart: always
    stop_signal: SIGINT
    healthcheck:
      test: [CMD, /usr/lib/postgresql/bin/pg_isready, -h, 127.0.0.1]
      interval: 1m
      start_period: 1m
      start_interval: 500ms
    volumes:
      - db:/data
volumes:
  db:
