# Every section there is: five voters, a gateway for each source of positions.
cluster: full
tunnel: {subnet: 192.168.7.0/26, keepalive: 30s, mtu: 1380}
hosts:
  alpha: {role: primary, endpoint: "vps1.example.org:51900", address: 192.168.7.1}
  beta: {role: standby, endpoint: "[2001:db8::2]:51900", address: 192.168.7.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51900", address: 192.168.7.3}
  delta: {role: standby, endpoint: "198.51.100.4:51900", address: 192.168.7.4}
  epsilon: {role: witness, endpoint: "198.51.100.4:51902", address: 192.168.7.5}
  desk: {role: operator, address: 192.168.7.10}
  laptop: {role: operator, endpoint: "203.0.113.9:51900", address: 192.168.7.11}
  engine: {role: trading, address: 192.168.7.62}
ports: {api: 8443, http: 8480, page: 8481, coordination: 2381, quorum: 2988, election: 3988}
timings: {session-timeout: 8s, tick: 400ms}
log: {format: json, level: debug}
drills: {unattended: switchover, operator: anna, probes: true}
gateways:
  live:
    driver: client-portal
    mode: live
    relay-port: 4001
    program-port: 5001
    second-factor: push
    competing-session: yield
    maintenance-region: north-america
    maintenance:
      - {days: [Sat, Sun], from: "23:00", to: "03:00", zone: Europe/Zurich}
    drill:
      rto: 90s
      timeout: 20m
      market-hours:
        - {days: [Mon, Tue], from: "09:30", to: "16:00", zone: America/New_York}
    positions: {source: json-file, path: /srv/positions.json}
    client-portal:
      program: /srv/clientportal.gw
      upstream: https://ibkr.example.org
      browser: htmlunit
      pre-submit-delay: 1s
  paper:
    mode: paper
    relay-port: 4002
    program-port: 5002
    second-factor: none
    engine: {units: [engine.service, rebalance.timer], state: [/opt/engine/state]}
    positions:
      source: csv-file
      path: /srv/positions.csv
      columns: {account: acc, instrument: conId, instrument-class: secType, quantity: position}
      tolerance: {default: 1, CASH: 0.01}
  fund:
    driver: ib-gateway
    mode: live
    relay-port: 4003
    program-port: 5003
    second-factor: operator
    positions:
      source: postgresql
      url: jdbc:postgresql://192.168.7.62:5432/trading
      query: select a, b, c, d from p
    ib-gateway: {program: /srv/ibgateway, java: /srv/jre/bin/java, device: IB Key, read-only: true, restart-time: "07:05", clock: "http://127.0.0.1:8080"}
  keys:
    driver: web-api
    mode: live
    relay-port: 4004
    program-port: 5004
    web-api: {upstream: https://ibkr.example.org, sign-query: false, client-token: true, count-orders: false, local-address: {alpha: 192.0.2.1}, public-address: {beta: 192.0.2.2}}
  own:
    driver: external
    mode: paper
    relay-port: 4005
    program-port: 5005
    external: {compose: /opt/own/compose.yaml, tool: ibc}
operators:
  anna: {role: operator, host: desk}
  bert: {role: viewer, host: laptop, devices: {phone: 192.168.7.40}}
alerts:
  telegram: {chat-id: -1001}
  email:
    to: anna@example.org
    from: cluster@example.org
    smart-host: "mail.example.org:587"
    username: cluster
  webhook: https://alerts.example.org/understudy
  receiver: true
  heartbeat: https://hc.example.org/understudy
  drawdown-percent: [7.5, 15, 30]
  no-orders-days: 0
  ports: {prometheus: 8490, alertmanager: 8493, gossip: 8494}
