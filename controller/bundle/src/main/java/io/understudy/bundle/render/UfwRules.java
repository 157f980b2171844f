package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;

/**
 * {@code firewall-ufw.sh}: the same rules for a host that uses ufw. It can be run repeatedly; it
 * finds rules of an earlier bundle by their comment and removes them.
 *
 * <p>Rules are written as {@code ufw show added} prints them, because they are compared with its
 * output. The script removes the table of {@link NftablesRules}: otherwise a packet would have to
 * pass both. That of {@link GateTable} stays, because ufw has no rules for users.
 */
final class UfwRules {
  static final String TARGET = "/etc/understudy/firewall-ufw.sh";

  private UfwRules() {}

  static RenderedFile of(Place place) {
    StringBuilder rules = new StringBuilder();
    rules(place).forEach(rule -> rules.append("  \"").append(rule).append("\"\n"));
    return new RenderedFile(
        TARGET,
        "#!/usr/bin/env bash\n"
            + place.header()
            + """
            # Adds the host's rules to ufw instead of loading firewall.nft. Run it as root.
            set -euo pipefail

            rules=(
            %s)
            comment=understudy
            unit=understudy-firewall.service
            drop_in=/etc/systemd/system/$unit.d

            fail() {
              echo "firewall-ufw.sh: $1" >&2
              exit 1
            }

            wanted() { # RULE
              local rule
              for rule in "allow 22/tcp" "${rules[@]}"; do
                [ "$rule" != "$1" ] || return 0
              done
              return 1
            }

            add_rules() {
              local rule owners
              # An active ufw keeps its defaults and its rules for ssh.
              if [[ $(LC_ALL=C ufw status) != 'Status: active'* ]]; then
                ufw default deny incoming && ufw default allow outgoing && ufw default deny routed
                rules=("allow 22/tcp" "${rules[@]}")
              fi
              owners=$(ufw show added | sed "/ comment '$comment'/d; s/ comment .*//")
              for rule in "${rules[@]}"; do
                # shellcheck disable=SC2086 # A rule is several words.
                grep -qxF "ufw $rule" <<<"$owners" || ufw $rule comment "$comment"
              done
            }

            remove_stale_rules() {
              local line rule
              while read -r line; do
                rule=${line#ufw }
                rule=${rule%%" comment "*}
                # shellcheck disable=SC2086
                wanted "$rule" || ufw --force delete $rule
              done < <(ufw show added | grep -F " comment '$comment'")
            }

            # The unit that the daemon requires then checks ufw instead of loading firewall.nft. Wants=,
            # because with Requires= a restart of ufw would stop the daemon and ZooKeeper.
            replace_table() {
              mkdir -p "$drop_in"
              cat >"$drop_in/ufw.conf" <<'UNIT'
            [Unit]
            Wants=ufw.service
            After=ufw.service

            [Service]
            ExecStart=
            ExecReload=
            %sRestrictAddressFamilies=AF_UNIX
            UNIT
              [ ! -d /run/systemd/system ] || systemctl daemon-reload
              if command -v nft >/dev/null && nft list table inet understudy >/dev/null 2>&1; then
                nft delete table inet understudy
              fi
            }

            [ "$(id -u)" -eq 0 ] || fail "only root may change the firewall (run it with sudo)"
            command -v ufw >/dev/null || fail "ufw is not installed (run: apt-get install ufw)"
            add_rules
            remove_stale_rules
            ufw --force enable
            replace_table
            """
                .formatted(
                    rules,
                    FirewallUnit.commands(
                        place, "/usr/bin/systemctl is-active --quiet ufw.service")),
        "0755",
        "root:root");
  }

  private static ImmutableList<String> rules(Place place) {
    ImmutableList.Builder<String> rules = ImmutableList.builder();
    place.tunnelPorts().forEach(port -> rules.add("allow " + port + "/udp"));
    for (Firewall.OpenPort opening : Firewall.openPorts(place)) {
      for (String address : opening.from()) {
        for (String tunnel : Place.INTERFACES) {
          rules.add(
              "allow in on %s from %s to any port %d proto %s"
                  .formatted(tunnel, address, opening.port(), opening.protocol()));
        }
      }
    }
    if (place.host().role().node()) {
      ContainerAccess.of(place).forEach(opening -> rules.add(opening.ufw()));
    }
    return rules.build();
  }
}
