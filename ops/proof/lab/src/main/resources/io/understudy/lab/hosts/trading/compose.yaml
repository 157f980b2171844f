# A stack as its owner runs it with IBGA. The one image is nearly empty, and takes its programs from the host.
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
      SIMULATOR_NAME: ${NODE}
    volumes: ["/usr:/usr:ro", "./played:/opt:ro"]
    ports: ["4000:4000", "127.0.0.1:6080:6080"]
  engine:
    restart: always
    image: trader
    command: node /opt/trader.cjs ib-gateway:4000 engine-${NODE} forever
    depends_on: [ib-gateway, db]
    volumes: ["/usr:/usr:ro", "./played:/opt:ro", "./state:/state", "./logs:/logs"]
  db:
    restart: unless-stopped
    image: played
    user: postgres
    stop_signal: SIGINT
    command: sh -c 'cd /usr/lib/postgresql/*/bin; [ -e /data/PG_VERSION ] || ./initdb --no-sync -D /data; exec ./postgres -D /data -k /tmp'
    volumes: ["/usr:/usr:ro", "db:/data"]
  web:
    restart: always
    image: played
    init: true
    command: node /opt/page.cjs 5000
    volumes: ["/usr:/usr:ro", "./played:/opt:ro"]
    ports: ["5000:5000"]
volumes:
  db:
