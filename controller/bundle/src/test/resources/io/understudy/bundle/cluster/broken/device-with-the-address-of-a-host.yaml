cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, devices: {laptop: 10.77.0.3, phone: 10.77.1.4, tablet: 10.77.0.3}}
# expected:
#   operators.anna.devices.laptop (line 10): 10.77.0.3 is already used by hosts.gamma.address (expected: a unique address)
#   operators.anna.devices.phone (line 10): 10.77.1.4 (expected: an address of a host in tunnel.subnet 10.77.0.0/24)
#   operators.anna.devices.tablet (line 10): 10.77.0.3 is already used by hosts.gamma.address (expected: a unique address)
