services:
  database:
    restart: "no"
    environment:
      UNDERSTUDY_RELAY: 10.77.0.1:4001
      UNDERSTUDY_RELAY_HOST: 10.77.0.1
      UNDERSTUDY_RELAY_PORT: "4001"
      UNDERSTUDY_EPOCH: "7"
      UNDERSTUDY_HANDOVER: clean
    depends_on: !override {}
    links: !override []
    extra_hosts: ["ib-gateway:10.77.0.1"]
  trader:
    restart: "no"
    environment:
      UNDERSTUDY_RELAY: 10.77.0.1:4001
      UNDERSTUDY_RELAY_HOST: 10.77.0.1
      UNDERSTUDY_RELAY_PORT: "4001"
      UNDERSTUDY_EPOCH: "7"
      UNDERSTUDY_HANDOVER: unclean
    depends_on: !override
      database: {condition: service_started, required: true}
    links: !override []
    extra_hosts: ["ib-gateway:10.77.0.1"]
  ib-gateway:
    profiles: !override [run-by-understudy]
networks:
  default:
    driver_opts:
      com.docker.network.bridge.name: br-engine
