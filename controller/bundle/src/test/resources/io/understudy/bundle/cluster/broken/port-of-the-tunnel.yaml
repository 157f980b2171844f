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
ports: {api: 51820, http: 51821}
# expected:
#   ports.api (line 12): port 51820 is already used by hosts.alpha.endpoint (expected: a unique port)
#   ports.http (line 12): port 51821 is next to hosts.alpha.endpoint, which key rotation uses (expected: a unique port)
