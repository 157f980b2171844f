cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, address: 10.77.0.1}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, devices: {laptop: 10.77.0.20}}
# expected:
#   hosts.alpha.endpoint (line 4): missing (expected: HOST:PORT, where the other hosts reach its tunnel)
