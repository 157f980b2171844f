version: '2'
x-common: &common
  restart: unless-stopped
services:
  my-ibga:
    <<: *common
    image: heshiming/ibga
    environment:
      - TERM=xterm
      - IB_USERNAME=trader77
      - IB_PASSWORD=hunter2=$$x
      - IB_TIMEZONE=America/New York
      - IB_LOGINTAB=IB API
      - IB_LOGINTYPE=Live Trading
      - IB_LOGOFF=11:55 PM
      - TOTP_KEY=hunter2totp
    ports:
      - "15800:5800"
      - "4100:4000"
