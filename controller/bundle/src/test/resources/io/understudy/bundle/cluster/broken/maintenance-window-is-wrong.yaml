cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp, maintenance: [{days: [Sunday], from: "25:00", to: "01:45", zone: New York}]}
operators:
  anna: {role: operator, host: desk}
# expected:
#   gateways.live.maintenance[0].days[0] (line 9): Sunday (expected: Mon, Tue, Wed, Thu, Fri, Sat or Sun)
#   gateways.live.maintenance[0].from (line 9): 25:00 (expected: a time of day like "00:15")
#   gateways.live.maintenance[0].zone (line 9): New York (expected: a time zone like America/New_York)
