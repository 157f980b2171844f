cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp, client-portal: {program: clientportal.gw, browser: firefox, pre-submit-delay: 1m}}
operators:
  anna: {role: operator, host: desk}
# expected:
#   gateways.live.client-portal.program (line 9): clientportal.gw (expected: an absolute path on the nodes, without spaces or quotes)
#   gateways.live.client-portal.browser (line 9): firefox (expected: chromium, htmlunit)
#   gateways.live.client-portal.pre-submit-delay (line 9): 1m (expected: a duration from 0s to 30s)
