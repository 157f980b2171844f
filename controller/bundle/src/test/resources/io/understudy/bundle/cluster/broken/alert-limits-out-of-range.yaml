cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, host: desk}
alerts: {drawdown-percent: [0, 100], no-orders-days: 15}
# expected:
#   alerts.drawdown-percent[0] (line 12): 0 (expected: a number above 0 and below 100; the list [] turns the alert off)
#   alerts.drawdown-percent[1] (line 12): 100 (expected: a number above 0 and below 100; the list [] turns the alert off)
#   alerts.no-orders-days (line 12): 15 (expected: 0 to 14)
