# The configuration of one node. This sample has every key with its default; keys marked "required"
# have none. Check a file with: understudyd config FILE
#
# Durations: 500ms, 6s, 2m, 1h. Relative paths begin at this file's directory. Secrets are never
# written here but named as files, which must have mode 600 and belong to the daemon's user or root,
# or be credentials of systemd's: LoadCredential=live-username:FILE in the unit, and here
# /run/credentials/understudyd.service/live-username. docs/installation.md says what they may hold.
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

# Where root's part of the host says when the tunnels last shook hands, and cuts them for a drill; the
# daemon has no rights over the network. Default: none, and `wg` is asked directly.
# tunnel-socket: /run/understudy-tunnel.socket

# Who starts the daemon again when a drill has killed it: systemd (counts where systemd has started
# this process) or other.
supervision: systemd

# ZooKeeper.
coordination:
  connect: "10.77.0.1:2281,10.77.0.2:2281,10.77.0.3:2281"  # required
  session-timeout: 6s               # T, 2s to 60s; must be what the servers grant
  start-timeout: 15s                # by default T + 9s, within 15s to 50s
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
  # Revoked client certificates, including those of nodes: one serial number a line in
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
    driver: client-portal           # required; client-portal, ib-gateway or web-api
    mode: live                      # required; live or paper
    username-file: /etc/understudy/secrets/live-username  # required
    password-file: /etc/understudy/secrets/live-password  # required

    second-factor:
      kind: totp                    # required; totp, push, operator or none
      secret-file: /etc/understudy/secrets/live-totp  # required with totp, and only there
      push-timeout: 2m              # with push: how long a notification may wait for a tap
      code-timeout: 2m              # with operator: how long a login waits for the code

    competing-session: retake       # retake (once) or yield, when another session logs in

    warm-standby: true              # the program runs, logged out, while this node is standby

    relay:
      listen: 10.77.0.1:4001        # required; trading clients connect here
      connections-max: 64

    timings:
      start-timeout: 30s            # until the gateway program answers on its port
      login-timeout: 90s            # with push or operator: their timeout and 60s
      verify-timeout: 60s           # until the gateway says that the session is established
      logout-timeout: 5s            # of a planned hand-over, until the port is closed
      fence-timeout: 1400ms         # to end the gateway by local means, at most (and by default)
                                    # lease.self-fence-lead less 100ms to shut the relay
      kill-grace: 500ms             # SIGTERM to SIGKILL; default a third of the lead, at most 2.5s
      probe-interval: 1s

    login-budget:                   # for the whole cluster
      failures-max: 3               # failed submissions in a row, then: understudy unlock
      backoff: 30s                  # after the first failure; doubles
      clock-skew-max: 10s           # against IBKR's clock

    hold-down:
      cedes-max-per-hour: 3

    # When IBKR works on its Web API: the last login of the budget is kept for the end, and the
    # alerts keep quiet. The regions follow what IBKR says of the Web API; add windows of your own
    # below.
    #   north-america  00:55-01:10 New York, each night
    #   europe         00:55-01:10 Zurich, each night
    #   asia-pacific   00:55-01:10 Hong Kong, each night
    #   all three      Sat 18:00-24:00 New York
    maintenance-region: none
    maintenance: []
    # maintenance:
    #   - days: [Sun, Mon, Tue, Wed, Thu, Fri]
    #     from: "00:15"
    #     to: "01:45"
    #     zone: America/New_York

    # Practised failovers: understudy drill.
    drill:
      rto: 2m                       # within which orders must pass again, or the drill has failed
      timeout: 15m                  # a drill that is not over by then has failed; 2m to 2h
      market-hours: []              # no drill begins then, or may last into it
      # market-hours:
      #   - days: [Mon, Tue, Wed, Thu, Fri]
      #     from: "09:30"
      #     to: "16:00"
      #     zone: America/New_York

    client-portal:
      program: /opt/clientportal.gw # required; the directory of IBKR's program
      java: /usr/bin/java           # default: the java that runs the daemon
      java-options: [-Xmx128m]
      listen-port: 5000
      # What the program shows to trading programs, in PEM form; also valid for localhost and 127.0.0.1. Without both keys the node makes a
      # certificate that nobody else can verify.
      # certificate: /etc/understudy/tls/relay.crt
      # key: /etc/understudy/tls/relay.key
      upstream: https://api.ibkr.com
      browser:
        engine: htmlunit            # IBKR's real page needs chromium
        binary: /usr/bin/chromium
        driver: /usr/bin/chromedriver
        keep-ready: auto            # a standby's chromium waits on the login page: auto (where memory allows), always or never
      auth-delay: 3s                # IBKR's program waits so long after a login before it opens the brokerage session; 3s is its own default
      pre-submit-delay: 5s          # IBKR's page refuses a right password when asked too early; longer after each refusal, by 10s at most
      page-timeout: 15s
      call-timeout: 5s              # what the gateway answers by itself
      upstream-timeout: 10s         # what it passes to IBKR
      orders-pause: 5s              # an empty list of open orders counts after six of these: IBKR loads it at first
      # Orders are read once a minute, for metrics. IBKR allows that once in 5 s to all programs together, and shuts the address out for
      # ten minutes otherwise. auto: as long as no trading program is connected; true: also then, where none of them reads that list; false.
      count-orders: auto
      # Where things are on the login page: CSS, tried in this order, visible elements only.
      selectors:
        username: ["#xyz-field-username", "input[name='username']", "input[name='user_name']"]
        password: ["#xyz-field-password", "input[name='password']"]
        username-submit: [".xyzblock-username-submit button"]
        submit:
          - "form.xyzform-username button[type='submit']"
          - "form.xyzform-submit button"
          - ".btn.btn-lg.xyz-button-login"
          - ".xyz-button-login"
        error:
          - "div.xyzblock-error .xyz-errormessage"
          - ".xyz-errormessage"
          - "[role='alert']"
          - ".is-invalid ~ .invalid-feedback"
          - ".alert.alert-danger.margin-top-10"
        notice: ["div.gstat *"]
        success: [pre, body]
        paper-label: ["label[for='toggle1']", ".toggle-wrapper.xyz-paperswitch .toggle-label"]
        paper-checkbox: ["#toggle1", "input[name='paperSwitch']"]
        code:
          - "#xyz-field-silver-response"
          - "input[name='silver-response']"
          - "input[placeholder='Mobile Authenticator App Code']"
        code-submit:
          - "form.xyzform-silver button[type='submit']"
          - "div.xyzblock-silver button[type='submit']"
        device-chooser:
          - "div.xyzblock-multiplesf select.xyz-multipleselect"
          - "select.xyz-multipleselect"
        device-submit: ["div.xyzblock-multiplesf button"]
        notification: ["div.xyzblock-notification", ".login-step-notification"]
        unsupported-factor:
          - "div.xyzblock-bronze"
          - "div.xyzblock-gold"
          - "div.xyzblock-temp"
          - "div.xyzblock-fido"
          - "div.xyzblock-qrcode"
          - "div.xyzblock-otpselector"
        promotion-skip: [".ibkey-promo-skip"]
        cookie-refuse:
          - "#gdpr-reject-all-banner"
          - "#gdpr-reject-all"
          - "#btn_accept_cookies-banner"
          - "#btn_accept_cookies"

    # With driver ib-gateway, in place of client-portal. start-timeout is 90s and logout-timeout 10s by default.
    # ib-gateway:
    #   program: /opt/ibgateway       # required; where IBKR's offline installer has put it
    #   java: /usr/lib/jvm/java-17-openjdk-amd64/bin/java  # default: the one that was installed with it; 8 or later
    #   java-options: [-Xmx768m]
    #   listen-port: 4001             # default: 4001 with mode live, 4002 with paper
    #   account: U1234567             # must be among those of the login; default: any of the right mode
    #   device: Mobile Authenticator app  # which second factor to choose where the program offers several
    #   read-only: false              # whether the program's API refuses orders
    #   restart-time: "23:45"         # of the daily restart, in the node's time zone
    #   display: /usr/bin/Xvfb
    #   node-addresses: {a: 198.51.100.1, b: 198.51.100.2}  # from where IBKR sees the nodes, to tell them from strangers
    #   clock: https://api.ibkr.com   # whose time a login with totp needs; asked once before each

    # With driver web-api, in place of client-portal; without password-file and second-factor.
    # web-api:
    #   keys: /etc/understudy/secrets/live-keys  # required; a directory: understudy webapi keys DIR
    #   listen-port: 5000
    #   upstream: https://api.ibkr.com
    #   certificate: /etc/understudy/tls/relay.crt  # what trading programs are shown; default: the node's
    #   key: /etc/understudy/tls/relay.key
    #   client-token-file: /etc/understudy/secrets/live-client-token  # that trading programs must show
    #   sign-query: true              # as RFC 5849 says; false if IBKR refuses addresses with a query
    #   public-address: 198.51.100.1  # from which IBKR sees this machine; required with OAuth 2.0, and only there
    #   local-address: 198.51.100.1   # from which IBKR is called; default: the usual one
    #   upstream-timeout: 10s
    #   orders-pause: 5s
    #   count-orders: auto

    # What the trading engine expects to hold, compared after every login.
    # Check a file with: understudyd positions verify FILE
    positions:
      source: none                  # none, json-file, csv-file or postgresql
      # path: positions.json        # required with json-file and csv-file
      # url: jdbc:postgresql://10.77.0.1:5432/trading  # required with postgresql
      # user-file: /etc/understudy/secrets/positions-user          # required with postgresql
      # password-file: /etc/understudy/secrets/positions-password  # required with postgresql
      # query: select account, instrument, instrument_class, quantity from positions
      # columns:                    # with csv-file and postgresql
      #   account: account
      #   instrument: instrument    # IBKR's conid
      #   instrument-class: instrument_class
      #   quantity: quantity
      timeout: 5s
      tolerance:                    # by instrument class, e.g. CASH: 0.01
        default: 0
