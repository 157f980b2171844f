services:
  ib-gateway:
    image: ghcr.io/gnzsnz/ib-gateway:stable
    restart: always
    environment:
      TWS_USERID: ${TWS_USERID}
      TWS_PASSWORD_FILE: /run/secrets/tws_password
      TRADING_MODE: ${TRADING_MODE:-paper}
      TIME_ZONE: ${TIME_ZONE:-Etc/UTC}
      EXISTING_SESSION_DETECTED_ACTION: secondary
    ports:
      - "127.0.0.1:4001:4003"
      - "127.0.0.1:7497:4004"
    secrets: [tws_password]
secrets:
  tws_password: {file: ./gnzsnz-password.txt}
