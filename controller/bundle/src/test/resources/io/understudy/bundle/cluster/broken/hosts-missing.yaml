cluster: main
tunnel: {subnet: 10.77.0.0/24}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, host: desk}
# expected:
#   hosts: missing (expected: a primary, a standby, a witness and an operator host)
