cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, host: desk}
# expected:
#   hosts.alpha.endpoint (line 4): missing (expected: HOST:PORT, where the other hosts reach its tunnel)
