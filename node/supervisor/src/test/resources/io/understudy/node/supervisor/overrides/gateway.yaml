services:
  ib-gateway:
    restart: "no"
    depends_on: !override {}
    links: !override []
    networks: !override [understudy]
    ports: !override
      - {mode: ingress, host_ip: 127.0.0.1, target: 5900, published: "5900", protocol: tcp}
      - 10.77.0.1:5000:4003
    environment:
      CCP_MAINTENANCE_RECOVERY_DELAY_SECONDS: "0"
networks:
  understudy:
    name: understudy5000
    driver_opts:
      com.docker.network.bridge.name: understudy5000
