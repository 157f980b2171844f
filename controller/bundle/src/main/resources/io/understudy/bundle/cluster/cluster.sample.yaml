# yaml-language-server: $schema=cluster.schema.json
#
# A cluster: its hosts, its gateways, and who may command it. This file shows every key with its
# default; keys marked "required" have none. `understudy cluster check FILE` reports mistakes in a
# file, `understudy cluster apply` installs each host.
#
# Durations: 500ms, 6s, 2m, 1h. This file contains no secrets: `apply` asks for user names, passwords,
# shared secrets and tokens on the hosts that need them.

cluster: main                       # required; 1 to 32 of a-z 0-9 -, beginning with a letter

# The WireGuard network between the hosts. Everything but ssh and WireGuard itself goes through it.
tunnel:
  subnet: 10.77.0.0/24              # required; IPv4, a network that no host uses for anything else
  keepalive: 25s                    # whole seconds, 10s to 2m
  mtu: 1420                         # 1200 to 9000; 80 less than the network below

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
    # firewall: own-ports           # or nftables, ufw, none; default: what suits a new host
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
  session-timeout: 30s              # 2s to 60s, in whole ticks: how soon a lost host is replaced
  # session-timeout-alone: 60s      # in place of a shorter one while the cluster has one voter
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
    # The keys of this gateway are generated.

    # How the nodes reach IBKR. Values: client-portal, ib-gateway, web-api, external.
    driver: client-portal

    # The kind of account. Values: live, paper.
    mode: live  # required

    # The port for trading programs, on each node's tunnel address and 127.0.0.1. Values: 1024 to
    # 65535.
    relay-port: 4001  # required

    # The gateway program's port. Each gateway needs its own. Values: 1024 to 65535.
    program-port: 5000

    # The bridge interface whose containers may reach the relay.
    # container-network: br-engine

    # The second factor of a login. Only with driver client-portal or ib-gateway. A single value in
    # place of this section sets kind.
    second-factor:
      # A computed code, a tap on the phone, a typed code, none, or a passkey (experimental).
      # Values: totp, push, operator, none, passkey.
      kind: totp  # required
      # The wait for a tap or passkey. IBKR itself allows about 3m. Values: 100ms to 10m.
      push-timeout: 4m
      # The wait for a typed code. Values: 100ms to 10m.
      code-timeout: 2m

    # Whether a standby replaces a silent leader by itself, or only when you force it. Values:
    # automatic, manual.
    takeover: automatic

    # Whether a halt shuts the relay, or lets programs only read. Values: shut, refuse-orders.
    on-halt: shut

    # Has no effect: what you stop always stays stopped.
    # on-stop: stay-stopped

    # Whether to take the session back, once, when somebody else logs in. Only with driver
    # client-portal or ib-gateway or web-api. Values: retake, yield.
    competing-session: retake

    # Whether standbys run the program, logged out. Only with driver client-portal or ib-gateway or
    # web-api.
    warm-standby: true

    # IBKR's Client Portal Gateway. Only with driver client-portal.
    client-portal:
      # Where you unpacked the program.
      program: /opt/clientportal.gw
      # The Java that runs it. Default: the daemon's.
      # java: /usr/bin/java
      # Options for that Java.
      java-options: [-Xmx128m]
      # The address of IBKR.
      upstream: https://api.ibkr.com
      # Whether trading programs need a token, which `apply` asks for.
      client-token: false
      # Whether an order with a repeated cOID or Idempotency-Key gets the first result.
      orders-once: true
      # The browser that fills in the login page. A single value in place of this section sets
      # engine.
      browser:
        # The Chromium executable.
        binary: /usr/bin/chromium
        # The ChromeDriver executable.
        driver: /usr/bin/chromedriver
        # HtmlUnit cannot use IBKR's real page. Values: chromium, htmlunit.
        engine: chromium
        # Whether an unused Chromium waits on the login page; with auto, if memory allows. Values:
        # auto, always, never.
        keep-ready: auto
      # The pause between login and brokerage session. Values: 100ms to 30s.
      auth-delay: 3s
      # The pause before submitting, because IBKR refuses logins that come too early. Refusals add
      # up to 10s. Values: 0s to 30s.
      pre-submit-delay: 5s
      # The wait for the login form. Values: 100ms to 10m.
      page-timeout: 15s
      # The wait for the program's own answers. Values: 100ms to 10m.
      call-timeout: 5s
      # The wait for IBKR's answers. Values: 100ms to 10m.
      upstream-timeout: 10s
      # IBKR loads open orders slowly, so an empty list counts only after six such pauses. Values:
      # 0s to 10s.
      orders-pause: 5s
      # Whether the daemon reads the order list for metrics and status; with auto, metrics yield to
      # programs that read it. Values: auto, true, false.
      count-orders: auto
      # CSS selectors for the login page, tried in order on visible elements.
      # selectors:
      #   # The field for the user name.
      #   username: ["#xyz-field-username", "input[name='username']", "input[name='user_name']"]
      #   # The field for the password.
      #   password: ["#xyz-field-password", "input[name='password']"]
      #   # The button of the first page, where user name and password are on two pages.
      #   username-submit: [".xyzblock-username-submit button"]
      #   # The button that submits the login.
      #   submit:
      #     - "form.xyzform-username button[type='submit']"
      #     - "form.xyzform-submit button"
      #     - ".btn.btn-lg.xyz-button-login"
      #     - ".xyz-button-login"
      #   # The text of a refusal.
      #   error:
      #     - "div.xyzblock-error .xyz-errormessage"
      #     - ".xyz-errormessage"
      #     - "[role='alert']"
      #     - ".is-invalid ~ .invalid-feedback"
      #     - ".alert.alert-danger.margin-top-10"
      #   # IBKR's announcements, such as planned maintenance; never an error.
      #   notice: ["div.gstat *"]
      #   # The text that says that the login succeeded.
      #   success: [pre, body]
      #   # What is clicked to change between live and paper.
      #   paper-label: ["label[for='toggle1']", ".toggle-wrapper.xyz-paperswitch .toggle-label"]
      #   # The hidden box that says whether paper is chosen.
      #   paper-checkbox: ["#toggle1", "input[name='paperSwitch']"]
      #   # The field for a code from the Mobile Authenticator App or an SMS, and for no other code.
      #   code:
      #     - "#xyz-field-silver-response"
      #     - "input[name='silver-response']"
      #     - "input[placeholder='Mobile Authenticator App Code']"
      #   # The button that submits the code.
      #   code-submit:
      #     - "form.xyzform-silver button[type='submit']"
      #     - "div.xyzblock-silver button[type='submit']"
      #   # The list of second factors.
      #   device-chooser:
      #     - "div.xyzblock-multiplesf select.xyz-multipleselect"
      #     - "select.xyz-multipleselect"
      #   # The button that confirms the second factor, where choosing it is not enough.
      #   device-submit: ["div.xyzblock-multiplesf button"]
      #   # The block that waits for a tap on the phone.
      #   notification: ["div.xyzblock-notification", ".login-step-notification"]
      #   # The blocks of second factors that cannot be automated.
      #   unsupported-factor:
      #     - "div.xyzblock-bronze"
      #     - "div.xyzblock-gold"
      #     - "div.xyzblock-temp"
      #     - "div.xyzblock-fido"
      #     - "div.xyzblock-qrcode"
      #     - "div.xyzblock-otpselector"
      #   # The link that skips an advertisement.
      #   promotion-skip: [".ibkey-promo-skip"]
      #   # The button that closes the question about cookies.
      #   cookie-refuse:
      #     - "#gdpr-reject-all-banner"
      #     - "#gdpr-reject-all"
      #     - "#btn_accept_cookies-banner"
      #     - "#btn_accept_cookies"

    # IBKR's desktop program IB Gateway. Only with driver ib-gateway.
    # ib-gateway:
    #   # Where you installed it, or the directory above its only version.
    #   program: /opt/ibgateway
    #   # The Java that runs it, version 8 to 25. Default: its own.
    #   java: /usr/lib/jvm/java-17-openjdk-amd64/bin/java
    #   # Options for that Java.
    #   java-options: [-Xmx768m]
    #   # Whether its API refuses orders.
    #   read-only: false
    #   # The precautions that API orders skip. Default: none.
    #   bypass-precautions: [order-precautions, redirect-order]
    #   # The client that sees all orders and fills. With your own, the node cannot read fills.
    #   # Values: 0 to 2147483647. Default: 10007, the node's own.
    #   master-client-id: 0
    #   # Whether it logs every API message.
    #   api-log: false
    #   # Whether it queues orders while IBKR is away. A halt does not stop those.
    #   queue-orders: false
    #   # When it restarts each day, by default at 23:45. Choose a time outside IBKR's maintenance
    #   # windows.
    #   restart-time: "17:05"
    #   # The zone of restart-time and of API times. Default: its own, probably UTC.
    #   time-zone: America/New_York
    #   # An account that must belong to the login. Default: any.
    #   account: U1234567
    #   # The second factor to choose among several. Default: IB Key with push, Passkey with
    #   # passkey, otherwise Mobile Authenticator.
    #   device: Mobile Authenticator app
    #   # The X server for its windows.
    #   display: /usr/bin/Xvfb
    #   # The server that gives the time for totp, and shows outages.
    #   clock: https://api.ibkr.com

    # IBKR's Web API, which needs no gateway program. Only with driver web-api.
    # web-api:
    #   # The address of IBKR.
    #   upstream: https://api.ibkr.com
    #   # Whether signatures cover the query (RFC 5849). Try false if calls for positions get 401.
    #   sign-query: true
    #   # Whether trading programs need a token, which `apply` asks for.
    #   client-token: false
    #   # The address that IBKR sees, for OAuth 2.0. For each node: {NODE: VALUE}. Default: in a
    #   # cluster, the endpoint's IP address.
    #   public-address: 198.51.100.1
    #   # The source address of calls to IBKR. For each node: {NODE: VALUE}. Default: chosen by the
    #   # system.
    #   local-address: 198.51.100.1
    #   # The wait for IBKR's answers. Values: 100ms to 10m.
    #   upstream-timeout: 10s
    #   # IBKR loads open orders slowly, so an empty list counts only after six such pauses. Values:
    #   # 0s to 10s.
    #   orders-pause: 5s
    #   # Whether the daemon reads the order list for metrics and status; with auto, metrics yield
    #   # to programs that read it. Values: auto, true, false.
    #   count-orders: auto

    # Your own IB Gateway, with a tool that logs it in. Only with driver external.
    # external:
    #   # Its compose file on the nodes. Set this or units.
    #   compose: /opt/gateway/compose.yaml
    #   # Its service in that file.
    #   service: ib-gateway
    #   # The port on which its container offers the API. Values: 1 to 65535. Default: 4003 with
    #   # mode live, 4004 with paper.
    #   api-port: 4003
    #   # Variables for Compose that choose the project. The import records them.
    #   compose-variables: [COMPOSE_PROFILES=broker]
    #   # Settings that its container gets in place of your own. No secrets.
    #   environment: [TWS_MASTER_CLIENT_ID=10007]
    #   # Ports of its container that stay published, besides 3389, 5800 and 5900. Default: none.
    #   other-ports: [6080]
    #   # How long its container may run before it starts IB Gateway. Values: 1s to 1h.
    #   install-timeout: 10m
    #   # Its systemd services. Their API must listen on program-port.
    #   units: []
    #   # Whether your tool makes the API refuse orders.
    #   read-only: false
    #   # Whether your tool logs in without a tap or a typed code.
    #   unattended: true
    #   # What logs it in. A known tool gets more time for a login or restart. Values: ibc,
    #   # ibcontroller, ibg-controller, ibga, other.
    #   tool: ibc
    #   # An account that must belong to the login. Default: any.
    #   account: U1234567
    #   # The server that shows IBKR's outages.
    #   upstream: https://api.ibkr.com

    # Where trading programs connect.
    relay:
      # Simultaneous connections; with the TWS API, 31 at most. Values: 1 to 1000.
      connections-max: 64
      # With the TWS API, IBKR's limit: half of the username's market data lines. Values: 10 to
      # 10000.
      requests-per-second: 50

    # How long each step may take.
    timings:
      # The wait for the program to start. Values: 100ms to 10m. Default: 30s, with the TWS API 90s,
      # with a known external.tool as login-timeout.
      # start-timeout: 30s
      # The limit for a whole login. Values: 100ms to 10m. Default: 90s, or 60s more than the wait
      # for a tap or a typed code; with external 40s, or 60s with a tap; with a known external.tool
      # 120s or 300s.
      # login-timeout: 90s
      # The wait for the session after a login. Values: 100ms to 10m.
      verify-timeout: 60s
      # The limit for a planned logout. Values: 100ms to 10m. Default: 5s, with the TWS API 30s.
      # logout-timeout: 5s
      # The limit for killing the gateway. The default is the maximum. Values: 50ms to 30s. Default:
      # the self-fence lead (a quarter of the session timeout) less 100ms.
      # fence-timeout: 1400ms
      # From SIGTERM to SIGKILL. At most half of fence-timeout and of logout-timeout. Values: 50ms
      # to 30s. Default: a third of the self-fence lead, at most 2500ms and its maximum.
      # kill-grace: 500ms
      # How often the gateway is checked. Values: 100ms to 1m.
      probe-interval: 1s

    # How often the whole cluster may try to log in.
    login-budget:
      # Consecutive refused logins until understudy unlock is needed. Values: 1 to 5.
      failures-max: 3
      # The pause after a refused login. It doubles each time. Values: 1s to 1h.
      backoff: 30s
      # A larger difference from IBKR's clock prevents one-time codes. Values: 1s to 25s.
      clock-skew-max: 10s

    # Limits changes of the leader.
    hold-down:
      # How often a leader that cannot log in may hand over. Values: 0 to 60.
      cedes-max-per-hour: 3

    # Selects IBKR's maintenance windows, which silence some alerts and save the last login attempt.
    # cluster init writes north-america. Values: none, north-america, europe, asia-pacific.
    maintenance-region: none

    # Additional maintenance windows. One with a single day counts as a weekly window.
    maintenance: []
    # maintenance:
    #   - days: [Sun, Mon]
    #     from: "00:15"
    #     to: "01:45"
    #     zone: America/New_York

    # Failover drills, see understudy drill.
    drill:
      # A drill fails if orders stop for longer. Values: 1s to 2h.
      rto: 2m
      # A drill fails if it lasts longer. Values: 2m to 2h.
      timeout: 15m
      # Time windows that drills must avoid.
      market-hours: []
      # market-hours:
      #   - days: [Mon, Tue, Wed, Thu, Fri]
      #     from: "09:30"
      #     to: "16:00"
      #     zone: America/New_York

    # The positions that your engine expects IBKR to hold.
    positions:
      # Where they come from. Values: none, json-file, csv-file, postgresql.
      source: none
      # The file on the nodes. Only with source json-file or csv-file. Required.
      # path: /var/lib/understudy/positions/live.json
      # jdbc:postgresql://HOST:PORT/DATABASE, without credentials. Only with source postgresql.
      # Required.
      # url: jdbc:postgresql://10.77.0.20:5432/trading
      # The SQL query. Only with source postgresql. Required.
      # query: select account, instrument, instrument_class, quantity from positions
      # The names of the columns. Only with source csv-file or postgresql.
      # columns:
      #   # The column with the account.
      #   account: account
      #   # The column with IBKR's conid.
      #   instrument: instrument
      #   # The column with STK, OPT and so on.
      #   instrument-class: instrument_class
      #   # The column with the signed quantity.
      #   quantity: quantity
      #   # The column with Long or Short, L or S, Buy or Sell. Default: a column side, where it
      #   # says Long or Short.
      #   side: direction
      #   # The column with IBKR's symbol, for rows without a conid. Default: a column symbol, if
      #   # there is one.
      #   symbol: ticker
      #   # The column with the currency of the symbol. Default: a column currency, if there is one.
      #   currency: ccy
      #   # The column with the last trading day, or its month. Default: a column expiry, if there
      #   # is one.
      #   expiry: last_day
      #   # The column with the strike of an option. Default: a column strike, if there is one.
      #   strike: strike_price
      #   # The column with C or Call, P or Put. Default: a column right, if there is one.
      #   right: put_call
      # Which holdings are compared.
      # scope:
      #   # Only these accounts. Default: all.
      #   accounts: [U1234567]
      #   # Only these instrument classes. Default: all; CASH only if the books name a pair.
      #   classes: [STK, OPT]
      #   # Only these conids and symbols. Default: all.
      #   instruments: [AAPL, ES]
      #   # Never these conids and symbols. Default: none.
      #   except: [VT, EUR.USD]
      # The wait for the source. Values: 100ms to 1m.
      timeout: 5s
      # The allowed difference by instrument class, such as {CASH: 0.01, default: 0}.
      tolerance:
        default: 0
      # Whether the gate opens when fills of API orders explain a difference exactly. Values: hold,
      # open.
      explained: hold
      # Whether a difference shuts the gate, lets programs only read, or only alerts. Values: shut,
      # refuse-orders, alert.
      on-difference: shut
      # Between the periodic comparisons while serving. 0s disables them. Values: 0s to 24h.
      interval: 5m

    # A trading engine that runs only on the leader.
    # engine:
    #   # Its systemd services and timers. Set this, compose, or both.
    #   units: [engine.service, rebalance.timer]
    #   # Its compose file on the nodes.
    #   compose: /opt/engine/compose.yaml
    #   # Folders, or names of Docker volumes, that are copied to the standbys.
    #   state: [/opt/engine/state]
    #   # Folders, files, volumes or patterns that it writes to, and that stay on each node.
    #   local: [/opt/engine/backups, /opt/engine/app/fills.json]
    #   # Folders or files that it could write to, but that belong to the project's version.
    #   code: [/opt/engine/app]
    #   # Patterns of files in the state that stay on each node, such as logs.
    #   state-except: [/opt/engine/state/ticks, "trader-*.log"]
    #   # Larger state is not copied. Values: 1 to 65536.
    #   state-max-mib: 1024
    #   # A switchover's wait for the last copy. Values: 5s to 5m.
    #   copy-timeout: 30s
    #   # Whether it starts by itself. With if-current, it does if the standby was in step. Values:
    #   # if-current, always, never.
    #   start-after-crash: if-current
    #   # Whether it restarts when the relay resets its connection.
    #   restart-after-reset: false
    #   # The wait before it is killed. Values: 1s to 2m.
    #   stop-timeout: 10s
    #   # A local URL that answers 2xx while it is healthy. Otherwise it is restarted after 2
    #   # minutes.
    #   health: http://127.0.0.1:8080/health
    #   # The URL of its metrics.
    #   metrics: http://127.0.0.1:8080/metrics
    #   # A file on the nodes with your alert rules.
    #   alert-rules: /opt/engine/alerts.yml

    # End of the generated keys.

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
#   receiver: true                  # an Alertmanager receiver of your own, as for Discord, Slack,
#                                   # Pushover or ntfy; its file is the secret alerts-receiver
#   heartbeat: https://hc.example.org/understudy  # hears every 5 minutes that monitoring works, and
#                                                 # has to call somebody when it hears nothing
#   drawdown-percent: [5, 10]       # an alert when an account is so far below its highest value;
#                                   # [] turns it off
#   no-orders-days: 1               # an alert after so many days without an order; 0 turns it off
#   ports: {prometheus: 7490, alertmanager: 7493, gossip: 7494}
