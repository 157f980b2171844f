# yaml-language-server: $schema=cluster.schema.json
#
# A cluster: its hosts, its gateways, and who may command it. This file shows every key with its
# default; keys marked "required" have none. `understudy cluster check FILE` reports mistakes in a
# file, `understudy cluster render` creates a bundle for each host from it.
#
# Durations: 500ms, 6s, 2m, 1h. This file contains no secrets: install.sh asks for user names, passwords,
# shared secrets and tokens on the hosts that need them.

cluster: main                       # required; 1 to 32 of a-z 0-9 -, beginning with a letter

# The WireGuard network between the hosts. Everything but ssh and WireGuard itself goes through it.
tunnel:
  subnet: 10.77.0.0/24              # required; IPv4, a network that no host uses for anything else
  keepalive: 25s                    # whole seconds, 10s to 2m
  mtu: 1420                         # 1280 to 9000; 80 less than the network below

# The machines; the name is a DNS label. Roles:
#   primary   a node and a ZooKeeper server; exactly one. Any node can lead
#   standby   a node and a ZooKeeper server; at least one
#   witness   a ZooKeeper server alone, which votes; holds no secret of a gateway
#   operator  where operators use the command line
#   trading   where a trading engine runs: it reaches the relays and nothing else
# Primary, standby and witness vote: their number is odd, 3 to 9.
hosts:
  alpha:
    role: primary                   # required
    endpoint: "198.51.100.1:51820"  # required for primary, standby and witness: where the others
                                    # reach its WireGuard, a name or an address. Keep the next port
                                    # free as well: a rotation of keys uses it
    address: 10.77.0.1              # required; in the tunnel
  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
  desk: {role: operator, address: 10.77.0.10}
  engine: {role: trading, address: 10.77.0.20}

# Where the programs listen, on the tunnel addresses.
ports:
  api: 7443                         # nodes: for operators and other nodes
  http: 7480                        # nodes: health and metrics
  page: 7481                        # nodes: the status page, for operators
  coordination: 2281                # ZooKeeper: nodes
  quorum: 2888                      # ZooKeeper: other servers
  election: 3888                    # ZooKeeper: other servers

timings:
  session-timeout: 6s               # 2s to 60s, in whole ticks: how soon a dead leader is replaced
  # session-timeout-alone: 30s      # in place of a shorter one while the cluster has one voter
  tick: 500ms                       # of ZooKeeper, 100ms to 500ms

# How the daemons log.
log:
  format: text                      # text: words and key=value; json: one object a line
  level: info                       # error, warn, info or debug

# Failover drills. Each quarter, on a Saturday, the primary logs a reminder, or an operator's host
# runs a drill by itself. Orders pass through relays, so operators' hosts reach them only to measure
# drills.
drills:
  unattended: none                  # none, login-only or switchover
  # operator: anna                  # required unless none: with whose certificate, on whose host
  probes: false                     # true: operators' hosts reach the relays

# One section for each IBKR username; every node serves all of them.
gateways:
  live:
    driver: client-portal           # or ib-gateway or web-api: how the nodes log in
    mode: live                      # required; live or paper
    relay-port: 4001                # required; where trading clients connect, on the tunnel address
    program-port: 5000              # where IBKR's program listens, on loopback
    second-factor: totp             # required but for web-api; totp, push, operator or none
    competing-session: retake       # retake (once) or yield, when another login takes the session

    # When IBKR maintains its Web API: the last login of the budget is kept for the end, and no
    # alert fires. The regions are north-america, europe and asia-pacific; your own windows are
    # added to them.
    maintenance-region: none
    maintenance: []
    # maintenance:
    #   - days: [Sun, Mon, Tue, Wed, Thu, Fri]
    #     from: "00:15"
    #     to: "01:45"
    #     zone: America/New_York

    # Failover drills: see understudy drill.
    drill:
      rto: 2m                       # within which orders must pass again, or the drill has failed
      timeout: 15m                  # a drill that is not over by then has failed; 2m to 2h
      market-hours: []              # no drill begins then, or would reach into it
      # market-hours:
      #   - days: [Mon, Tue, Wed, Thu, Fri]
      #     from: "09:30"
      #     to: "16:00"
      #     zone: America/New_York

    # What the trading engine expects to hold, compared after every login. Try a file: understudyd
    # positions verify FILE
    positions:
      source: none                  # none, json-file, csv-file or postgresql
      # path: /var/lib/understudy/positions/live.json  # required with json-file and csv-file
      # url: jdbc:postgresql://10.77.0.20:5432/trading  # required with postgresql
      # query: select account, instrument, instrument_class, quantity from positions  # the same
      # columns: {account: account, instrument: instrument, instrument-class: instrument_class, quantity: quantity}
      # tolerance: {CASH: 0.01}     # how far a holding may differ, by instrument class or default

    client-portal:
      program: /opt/clientportal.gw # where IBKR's program was unpacked to
      # upstream: https://localhost:8443  # instead of IBKR, e.g. a simulated one
      browser: chromium             # chromium, or htmlunit, which does not work with IBKR's real page
      # pre-submit-delay: 5s        # 0s to 30s; how long to wait before the login is submitted

    # With driver ib-gateway, instead of client-portal.
    # ib-gateway:
    #   program: /opt/ibgateway     # where IBKR's offline installer has put it
    #   java: /usr/lib/jvm/java-17-openjdk-amd64/bin/java  # default: the one that was installed with it
    #   device: Mobile Authenticator app  # the second factor to choose where the program offers several
    #   read-only: false            # whether the program's API refuses orders
    #   restart-time: "23:45"       # of the daily restart, in the node's time zone
    #   clock: https://api.ibkr.com # a web server that tells the time

    # With driver web-api, instead of client-portal; without second-factor.
    # web-api:
    #   sign-query: true            # false if IBKR refuses calls with a query
    #   count-orders: true          # false: no metrics of orders, and a takeover waits for no list of them
    #   client-token: false         # true: trading programs must show a token

# Who has a certificate.
operators:
  anna:
    role: operator                  # required; operator (commands) or viewer (reads)
    host: desk                      # the operator host whose bundle holds it; required without devices
    # devices:                      # the operator's own machines, which need no installation of ours
    #   laptop: 10.77.0.30          # an address in the tunnel for each
    #   phone: 10.77.0.31
  watch: {role: viewer, host: desk}

# Where alerts go; every channel is optional. With any of them the nodes run Prometheus and
# Alertmanager.
alerts: {}
# alerts:
#   telegram:
#     chat-id: -1001                # negative for a group; the bot's token is asked for
#   email:
#     to: anna@example.org
#     from: cluster@example.org
#     smart-host: "mail.example.org:587"
#     username: cluster             # optional; its password is asked for
#   webhook: https://alerts.example.org/understudy
#   heartbeat: https://hc.example.org/understudy  # hears every 5 minutes that monitoring works, and
#                                                 # has to call somebody when it hears nothing
#   ports: {prometheus: 7490, alertmanager: 7493, gossip: 7494}
