cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp, driver: ib-gateway, client-portal: {browser: htmlunit}}
  paper: {mode: paper, relay-port: 4002, program-port: 5001, second-factor: totp, ib-gateway: {program: /opt/ibgateway}}
  keys: {mode: paper, relay-port: 4003, program-port: 5002, second-factor: totp, driver: web-api}
operators:
  anna: {role: operator, host: desk}
# expected:
#   gateways.live.client-portal (line 9): not used with driver ib-gateway (remove it)
#   gateways.paper.ib-gateway (line 10): not used with driver client-portal (remove it)
#   gateways.keys.second-factor (line 11): not used with driver web-api (remove it)
