cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live: {mode: live, relay-port: 4001, second-factor: totp}
operators:
  anna: {role: operator, host: desk}
# expected:
#   hosts (line 3): 2 voters (expected: an odd number of primary, standby and witness hosts, 3 to 9, so that a majority remains when one is lost; add a witness)
