services:
  ib-gateway:
    image: ib-gateway
    restart: always
    ports:
      - 127.0.0.1:4001:4003
      - 127.0.0.1:5900:5900
  database:
    image: postgres
    restart: unless-stopped
  trader:
    image: trader
    restart: always
    depends_on: [database, ib-gateway]
