cluster: main
tunnel: {subnet: 10.77.0.0/24}
hosts:
  alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
gateways:
  live:
    mode: live
    relay-port: 4001
    second-factor: totp
    client-portal: {program: "/opt/\e[2J"}
operators:
  anna: {role: operator, host: desk}
alerts:
  email:
    to: "anna@exa\"mple.org"
    from: "back\\slash@example.org"
    smart-host: "mail.exa\"mple.org:587"
    username: "anna\nbert"
  webhook: "http://10.77.0.9/\e"
# expected:
#   gateways.live.client-portal.program (line 13): contains a control character (expected: an absolute path on the nodes, without spaces or quotes)
#   alerts.email.to (line 18): anna@exa"mple.org (expected: a mail address like anna@example.org)
#   alerts.email.from (line 19): back\slash@example.org (expected: a mail address like anna@example.org)
#   alerts.email.smart-host (line 20): mail.exa"mple.org:587 (expected: HOST:PORT)
#   alerts.email.username (line 21): anna\u000abert (expected: a text on one line, without control characters)
#   alerts.webhook (line 22): contains a control character (expected: https://HOST or http://HOST:PORT)
