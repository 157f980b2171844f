cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna:
    role: operator
    devices: {"../../etc": 10.77.0.20, "my phone": 10.77.0.21, "a.b": 10.77.0.22, "Ph\u00f6ne": 10.77.0.23, tv: "fd00::1", watch: }
# expected:
#   operators.anna.devices.tv (line 12): fd00::1 (expected: an IPv4 address)
#   operators.anna.devices.watch (line 12): nothing (expected: an IPv4 address)
#   operators.anna.devices.../../etc (line 12): ../../etc (expected: 1 to 32 of a-z 0-9 -, beginning with a letter)
#   operators.anna.devices.my phone (line 12): my phone (expected: 1 to 32 of a-z 0-9 -, beginning with a letter)
#   operators.anna.devices.a.b (line 12): a.b (expected: 1 to 32 of a-z 0-9 -, beginning with a letter)
#   operators.anna.devices.Phöne (line 12): Phöne (expected: 1 to 32 of a-z 0-9 -, beginning with a letter)
