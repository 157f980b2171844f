# As ib-gateway-docker's own file, with an engine beside it. Only the image, the command and what they need are played.
name: algo-trader
services:
  ib-gateway:
    restart: always
    image: ib-gateway
    command: /opt/java/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m -cp '/opt/tool/jars/*' io.understudy.simulator.desktop.LoginTool
    environment:
      TWS_USERID: ${TWS_USERID}
      TWS_PASSWORD: ${TWS_PASSWORD}
      TWOFACTOR_CODE: ${TWOFACTOR_CODE}
      TRADING_MODE: ${TRADING_MODE:-paper}
      TWS_MASTER_CLIENT_ID: ${TWS_MASTER_CLIENT_ID:-}
      EXISTING_SESSION_DETECTED_ACTION: ${EXISTING_SESSION_DETECTED_ACTION:-primary}
      SIMULATOR_BROKER: http://198.51.100.100:8080
      SIMULATOR_NAME: ${NODE}
      SIMULATOR_PORT: 4003
      SIMULATOR_START_SECONDS: 8
    volumes:
      - ./java:/opt/java:ro
      - ./tool:/opt/tool:ro
    ports:
      - "127.0.0.1:4001:4003"
      - "127.0.0.1:5900:5900"
  engine:
    restart: always
    image: engine
    init: true
    command: node /trader.cjs ib-gateway:4003 engine-${NODE} forever
    depends_on: [ib-gateway]
