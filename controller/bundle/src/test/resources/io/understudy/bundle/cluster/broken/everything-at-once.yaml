cluter: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.1}
  gamma: {role: witnes, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: lve, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, host: dask}
# expected:
#   cluter (line 1): unknown key (did you mean 'cluster'?)
#   hosts.beta.address (line 5): 10.77.0.1 is already used by hosts.alpha.address (expected: a unique address)
#   hosts.gamma.role (line 6): witnes (expected: primary, standby, witness, operator, trading)
#   gateways.live.mode (line 9): lve (expected: live, paper)
#   operators.anna.host (line 11): dask is not a host in this file (expected: a host with role operator: desk)
