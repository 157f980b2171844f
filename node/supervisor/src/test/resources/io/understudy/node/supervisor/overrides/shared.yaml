include:
  - /var/lib/understudy-compose/live/this-is-not-the-project-that-understudy-runs--in-a-copy-remove-the-link-or-the-line-of-.env-that-leads-here/${COMPOSE_PROJECT_NAME}.yaml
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
    volumes:
      - type: bind
        source: /run/understudy-engine/live/only-the-leader-may-start-this--see-understudy-status--or-run-understudy-cluster-sync--deploy
        target: /.understudy
        read_only: true
        bind: {create_host_path: false}
    labels: {io.understudy.override: /opt/engine/compose.yaml}
  trader:
    restart: "no"
    environment:
      UNDERSTUDY_RELAY: 10.77.0.1:4001
      UNDERSTUDY_RELAY_HOST: 10.77.0.1
      UNDERSTUDY_RELAY_PORT: "4001"
      UNDERSTUDY_EPOCH: "7"
      UNDERSTUDY_HANDOVER: clean
    depends_on: !override
      database: {condition: service_started, required: true}
    links: !override []
    extra_hosts: ["ib-gateway:10.77.0.1"]
    volumes:
      - type: bind
        source: /run/understudy-engine/live/only-the-leader-may-start-this--see-understudy-status--or-run-understudy-cluster-sync--deploy
        target: /.understudy
        read_only: true
        bind: {create_host_path: false}
    labels: {io.understudy.override: /opt/engine/compose.yaml}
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
    volumes:
      - type: bind
        source: /run/understudy-engine/live.gateway/only-the-leader-may-start-this--see-understudy-status--or-run-understudy-cluster-sync--deploy
        target: /.understudy
        read_only: true
        bind: {create_host_path: false}
    labels: {io.understudy.override: /opt/engine/compose.yaml}
networks:
  default:
    driver_opts:
      com.docker.network.bridge.name: br-engine
  understudy:
    name: understudy5000
    driver_opts:
      com.docker.network.bridge.name: understudy5000
