# A stack as its owner runs it with IBGA. The images are nearly empty, and take their programs from the host.
# /etc/node tells the simulated broker on which node a container runs.
name: algo-trader
services:
  ib-gateway:
    restart: always
    image: played
    command: bash /opt/gateway.sh
    environment:
      IB_USERNAME: ${NAME}
      IB_PASSWORD: ${PASSWORD}
      TOTP_KEY: ${CODE}
      IB_LOGINTYPE: Live Trading
    volumes: ["/usr:/usr:ro", "/etc/hostname:/etc/node:ro", "./played:/opt:ro"]
    ports: ["4000:4000", "127.0.0.1:6080:6080"]
  engine:
    restart: always
    build: ./trader
    command: node /opt/trader.cjs ib-gateway:4000 engine forever
    environment:
      RISK: ${RISK}
    depends_on:
      ib-gateway: {condition: service_started}
      db: {condition: service_healthy}
    volumes: ["/usr:/usr:ro", "/etc/hostname:/etc/node:ro", "./played:/opt:ro", "./state:/state", "./logs:/logs"]
    ports: ["8000:8000"]
  db:
    restart: unless-stopped
    image: played
    user: postgres
    stop_signal: SIGINT
    command: >-
      sh -c 'cd /usr/lib/postgresql/*/bin;
      [ -e /data/PG_VERSION ] || { ./initdb --no-sync -D /data && echo host all all all trust >>/data/pg_hba.conf; };
      exec ./postgres -D /data -k /tmp -h 0.0.0.0'
    volumes: ["/usr:/usr:ro", "db:/data"]
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready -h /tmp
      interval: 3s
      timeout: 20s
      retries: 40
  web:
    restart: always
    image: played
    init: true
    command: node /opt/page.cjs 5000
    volumes: ["/usr:/usr:ro", "./played:/opt:ro"]
    ports: ["5000:5000"]
volumes:
  db:
