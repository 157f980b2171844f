# The configuration of one node. This sample has every key with its default; keys marked "required"
# have none. Check a file with: understudyd config FILE
#
# Durations: 500ms, 6s, 2m, 1h. Relative paths begin at this file's directory. Secrets are never
# written here but named as files, which must have mode 600 and belong to the daemon's user or root,
# or be credentials of systemd's: LoadCredential=live-username:FILE in the unit, and here
# /run/credentials/understudyd.service/live-username. docs/install/installation.md says what they may hold.
#
# Certificates and keys are PEM files, keys in the form PKCS #8. One file may hold a certificate and
# its key, and is then a secret file.
#
# Certificates, keys, authorities and the list of revoked certificates are read again when they
# change, without a restart. New connections use the new files. If a new file cannot be used, the
# previous one stays in effect and the log says why. Write a new file beside the old one and rename
# it.

cluster: main                       # required; the same on every node
node: alpha                         # required; different on every node
state-directory: /var/lib/understudy  # required; created with mode 700

# The node's address on the internet. When it changes, the node counts as untried at IBKR until it has
# logged in again. Default: none.
# public-address: 198.51.100.1

# Where root's part of the host says when the tunnels last shook hands, and cuts them for a drill; the
# daemon has no rights over the network. Default: none, and `wg` is asked directly.
# tunnel-socket: /run/understudy-tunnel.socket

# Who starts the daemon again when a drill has killed it: systemd (counts where systemd has started
# this process) or other.
supervision: systemd

# ZooKeeper.
coordination:
  connect: "10.77.0.1:2281,10.77.0.2:2281,10.77.0.3:2281"  # required
  # T, 2s to 60s. Write 30s once all servers grant it, and leave out the values that follow from
  # it: a stall of T/2 costs a login.
  session-timeout: 6s
  start-timeout: 15s                # by default T + 9s, within 15s to 50s
  # true: the cluster has this node and one server, and nothing else. The node then keeps an
  # established session while ZooKeeper does not answer.
  alone: false
  # The names of the servers' hosts, for the status. Default: none.
  # hosts: {alpha: 10.77.0.1, beta: 10.77.0.2, gamma: 10.77.0.3}
  tls:                              # leave out the section for plain connections
    certificate: /etc/understudy/tls/node.crt
    key: /etc/understudy/tls/node.key
    authority: /etc/understudy/tls/ca.crt

# The right to lead. The defaults follow from session-timeout: T/12, T/10, T/4.
lease:
  renew-interval: 500ms
  safety-margin: 600ms
  self-fence-lead: 1500ms           # to shut the relay and stop the gateway

# gRPC, for operators and the other nodes; mutual TLS.
api:
  listen: 10.77.0.1:7443            # required
  advertise: 10.77.0.1:7443         # default: listen
  certificate: /etc/understudy/tls/node.crt  # required
  key: /etc/understudy/tls/node.key          # required
  authority: /etc/understudy/tls/ca.crt      # required
  # Revoked client certificates, including those of nodes: one serial number per line in
  # hexadecimal digits, as openssl x509 -noout -serial prints it, with or without "serial=" and
  # colons; # comments. Default: none is revoked.
  # revoked: /etc/understudy/tls/revoked

# /livez /readyz /health /leader /metrics, plain HTTP.
http:
  listen: []                        # e.g. [127.0.0.1:7480, 10.77.0.1:7480]; empty: off

# Standard error. Under systemd each line has its priority and no time of its own.
log:
  format: text                      # text: words and key=value; json: one object a line
  level: info                       # error, warn, info or debug

# The status page, over HTTPS with the API's certificate, key and authority. Any client certificate
# that the API accepts gives access. Default: none.
# page:
#   listen: 10.77.0.1:7481          # required
#   # For browsers without a certificate: 24 characters or more (openssl rand -base64 33). The file
#   # may come and go while the daemon runs; as long as it is not there, a certificate is needed.
#   viewer-token-file: /etc/understudy/viewer-token

# One section for each IBKR username; the name is the same on every node.
gateways:
  live:
    # The keys of this gateway are generated.

    # How the nodes reach IBKR. Values: client-portal, ib-gateway, web-api, external.
    driver: client-portal  # required

    # The kind of account. Values: live, paper.
    mode: live  # required

    # The IBKR user name. Only with driver client-portal or ib-gateway or web-api.
    username-file: /etc/understudy/secrets/live-username  # required

    # Its password. Only with driver client-portal or ib-gateway.
    password-file: /etc/understudy/secrets/live-password  # required

    # The second factor of a login. Only with driver client-portal or ib-gateway. A single value in
    # place of this section sets kind.
    second-factor:
      # A computed code, a tap on the phone, a typed code, none, or a passkey (experimental).
      # Values: totp, push, operator, none, passkey.
      kind: totp  # required
      # The shared secret of the codes. Only with kind totp.
      secret-file: /etc/understudy/secrets/live-totp  # required
      # The wait for a tap or passkey. IBKR itself allows about 3m. Values: 100ms to 10m.
      push-timeout: 4m
      # The wait for a typed code. Values: 100ms to 10m.
      code-timeout: 2m

    # Whether a standby replaces a silent leader by itself, or only when you force it. Values:
    # automatic, manual.
    takeover: automatic

    # Whether a halt shuts the relay, or lets programs only read. Values: shut, refuse-orders.
    on-halt: shut

    # Whether to take the session back, once, when somebody else logs in. Only with driver
    # client-portal or ib-gateway or web-api. Values: retake, yield.
    competing-session: retake

    # Whether standbys run the program, logged out. Only with driver client-portal or ib-gateway or
    # web-api.
    warm-standby: true

    # IBKR's Client Portal Gateway. Only with driver client-portal.
    client-portal:
      # Where you unpacked the program.
      program: /opt/clientportal.gw  # required
      # The Java that runs it. Default: the daemon's.
      java: /usr/bin/java
      # Options for that Java.
      java-options: [-Xmx128m]
      # The local port behind the relay. Values: 1 to 65535.
      listen-port: 5000
      # Shown to trading programs. It must also cover localhost and 127.0.0.1. Default: one that
      # nobody else can verify.
      # certificate: /etc/understudy/tls/relay.crt
      # The key of that certificate.
      # key: /etc/understudy/tls/relay.key
      # The address of IBKR.
      upstream: https://api.ibkr.com
      # A token that trading programs must show.
      # client-token-file: /etc/understudy/secrets/live-client-token
      # Whether an order with a repeated cOID or Idempotency-Key gets the first result.
      orders-once: true
      # The browser that fills in the login page. A single value in place of this section sets
      # engine.
      browser:
        # The Chromium executable.
        binary: /usr/bin/chromium
        # The ChromeDriver executable.
        driver: /usr/bin/chromedriver
        # HtmlUnit cannot use IBKR's real page. Values: chromium, htmlunit. Default: chromium if
        # binary and driver are installed, otherwise htmlunit.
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
      selectors:
        # The field for the user name.
        username: ["#xyz-field-username", "input[name='username']", "input[name='user_name']"]
        # The field for the password.
        password: ["#xyz-field-password", "input[name='password']"]
        # The button of the first page, where user name and password are on two pages.
        username-submit: [".xyzblock-username-submit button"]
        # The button that submits the login.
        submit:
          - "form.xyzform-username button[type='submit']"
          - "form.xyzform-submit button"
          - ".btn.btn-lg.xyz-button-login"
          - ".xyz-button-login"
        # The text of a refusal.
        error:
          - "div.xyzblock-error .xyz-errormessage"
          - ".xyz-errormessage"
          - "[role='alert']"
          - ".is-invalid ~ .invalid-feedback"
          - ".alert.alert-danger.margin-top-10"
        # IBKR's announcements, such as planned maintenance; never an error.
        notice: ["div.gstat *"]
        # The text that says that the login succeeded.
        success: [pre, body]
        # What is clicked to change between live and paper.
        paper-label: ["label[for='toggle1']", ".toggle-wrapper.xyz-paperswitch .toggle-label"]
        # The hidden box that says whether paper is chosen.
        paper-checkbox: ["#toggle1", "input[name='paperSwitch']"]
        # The field for a code from the Mobile Authenticator App or an SMS, and for no other code.
        code:
          - "#xyz-field-silver-response"
          - "input[name='silver-response']"
          - "input[placeholder='Mobile Authenticator App Code']"
        # The button that submits the code.
        code-submit:
          - "form.xyzform-silver button[type='submit']"
          - "div.xyzblock-silver button[type='submit']"
        # The list of second factors.
        device-chooser:
          - "div.xyzblock-multiplesf select.xyz-multipleselect"
          - "select.xyz-multipleselect"
        # The button that confirms the second factor, where choosing it is not enough.
        device-submit: ["div.xyzblock-multiplesf button"]
        # The block that waits for a tap on the phone.
        notification: ["div.xyzblock-notification", ".login-step-notification"]
        # The blocks of second factors that cannot be automated.
        unsupported-factor:
          - "div.xyzblock-bronze"
          - "div.xyzblock-gold"
          - "div.xyzblock-temp"
          - "div.xyzblock-fido"
          - "div.xyzblock-qrcode"
          - "div.xyzblock-otpselector"
        # The link that skips an advertisement.
        promotion-skip: [".ibkey-promo-skip"]
        # The button that closes the question about cookies.
        cookie-refuse:
          - "#gdpr-reject-all-banner"
          - "#gdpr-reject-all"
          - "#btn_accept_cookies-banner"
          - "#btn_accept_cookies"

    # IBKR's desktop program IB Gateway. Only with driver ib-gateway.
    # ib-gateway:
    #   # Where you installed it, or the directory above its only version. Required.
    #   program: /opt/ibgateway
    #   # The Java that runs it, version 8 to 25. Default: its own.
    #   java: /usr/lib/jvm/java-17-openjdk-amd64/bin/java
    #   # Options for that Java.
    #   java-options: [-Xmx768m]
    #   # The local port behind the relay. Values: 1 to 65535. Default: 4001 with mode live, 4002
    #   # with paper.
    #   listen-port: 4001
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
    #   # Each node's public address or name, to recognise its sessions.
    #   node-addresses: {a: 198.51.100.1, b: 198.51.100.2}
    #   # The server that gives the time for totp, and shows outages.
    #   clock: https://api.ibkr.com

    # IBKR's Web API, which needs no gateway program. Only with driver web-api.
    # web-api:
    #   # The output of understudy webapi keys or pack. Required.
    #   keys: /etc/understudy/secrets/live-keys
    #   # The local port behind the relay. Values: 1 to 65535.
    #   listen-port: 5000
    #   # The address of IBKR.
    #   upstream: https://api.ibkr.com
    #   # Whether signatures cover the query (RFC 5849). Try false if calls for positions get 401.
    #   sign-query: true
    #   # Shown to trading programs. It must also cover localhost and 127.0.0.1. Default: the
    #   # node's.
    #   certificate: /etc/understudy/tls/relay.crt
    #   # The key of that certificate.
    #   key: /etc/understudy/tls/relay.key
    #   # A token that trading programs must show.
    #   client-token-file: /etc/understudy/secrets/live-client-token
    #   # The address that IBKR sees, for OAuth 2.0. Default: in a cluster, the endpoint's IP
    #   # address.
    #   public-address: 198.51.100.1
    #   # The source address of calls to IBKR. Default: chosen by the system.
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
    #   # How long its container may run before it starts IB Gateway. Values: 1s to 1h.
    #   install-timeout: 10m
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
    #   # The local port behind the relay. Values: 1 to 65535.
    #   listen-port: 5000
    #   # The address of this host that has that port.
    #   address: "127.0.0.1"
    #   # The socket of the supervisor that runs it. Required.
    #   socket: /run/understudy-engine-live.gateway.socket
    #   # The supervisor removes this file when it has ended. Required.
    #   marker: /run/understudy-engine/live.gateway/started.conf

    # Where trading programs connect.
    relay:
      # The address for trading programs.
      listen: 10.77.0.1:4001  # required
      # Whether it also listens on 127.0.0.1.
      loopback: false
      # The other nodes' relays. Without them, a standby trusts the address in ZooKeeper.
      peers: {b: "10.77.0.2:4001"}
      # Simultaneous connections; with the TWS API, 31 at most. Values: 1 to 1000.
      connections-max: 64
      # With the TWS API, IBKR's limit: half of the username's market data lines. Values: 10 to
      # 10000.
      requests-per-second: 50

    # How long each step may take.
    timings:
      # The wait for the program to start. Values: 100ms to 10m. Default: 30s, with the TWS API 90s,
      # with a known external.tool as login-timeout.
      start-timeout: 30s
      # The limit for a whole login. Values: 100ms to 10m. Default: 90s, or 60s more than the wait
      # for a tap or a typed code; with external 40s, or 60s with a tap; with a known external.tool
      # 120s or 300s.
      login-timeout: 90s
      # The wait for the session after a login. Values: 100ms to 10m.
      verify-timeout: 60s
      # The limit for a planned logout. Values: 100ms to 10m. Default: 5s, with the TWS API 30s.
      logout-timeout: 5s
      # The limit for killing the gateway. The default is the maximum. Values: 50ms to 30s. Default:
      # the self-fence lead (a quarter of the session timeout) less 100ms.
      fence-timeout: 1400ms
      # From SIGTERM to SIGKILL. At most half of fence-timeout and of logout-timeout. Values: 50ms
      # to 30s. Default: a third of the self-fence lead, at most 2500ms and its maximum.
      kill-grace: 500ms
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
      # The database user. Only with source postgresql. Required.
      # user-file: /etc/understudy/secrets/positions-user
      # Its password. Only with source postgresql. Required.
      # password-file: /etc/understudy/secrets/positions-password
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
    #   # The socket of the supervisor that runs the engine. Required.
    #   socket: /run/understudy-engine-live.socket
    #   # The socket of the copier of its state.
    #   state-socket: /run/understudy-state-live.socket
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

    # End of the generated keys.
