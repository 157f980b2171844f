package io.understudy.bundle.render;

/**
 * While this unit is active, the supervisor may attach its override to the owner's project. Every
 * version of install.sh stops a unit that its bundle lacks, so this also works on the way back to a
 * version that knows no attachment.
 */
final class OverrideUnit {
  private static final String OVERRIDES = "/var/lib/understudy-compose/";

  private OverrideUnit() {}

  private static String name(String agent) {
    return "understudy-override-" + agent;
  }

  /** For the configuration of each agent of that project. */
  static String declared(String agent) {
    return "shared_override=%s%s/override.yaml\nattachable=/run/%s\n"
        .formatted(OVERRIDES, agent, name(agent));
  }

  /**
   * Its stop needs no file of the bundle or of the packages, which may be gone by then. If the
   * owner has added a file to the line in {@code .env}, that line loses only the override. After a
   * boot, its start places the standby's link before anything of the owner's runs.
   */
  static RenderedFile of(Place place, String agent) {
    return UnitFile.of(
        name(agent) + ".service",
        place.header()
            + """
            [Unit]
            Description=Override that your Compose reads for %1$s
            # A shutdown does not stop it, because the override must survive a boot.
            DefaultDependencies=no
            After=local-fs.target
            Before=basic.target %2$s

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=mkdir -p /run/%3$s %4$s
            ExecStart=-timeout 10 find %4$s -maxdepth 1 -name "compose.*" -exec cp -an -t %4$s/project/ {} +
            ExecStop=-rmdir /run/%3$s
            ExecStop=-flock %4$s/lock find %4$s/ %4$s/project/ -maxdepth 1 -lname "%4$s/*" -delete
            ExecStop=-sh -c 'cd %4$s/project && grep -q "%5$s" .env && sed -i "s,/[^:}]*%5$s:,,; /^ *COMPOSE_FILE=.*%5$s/d" .env'
            ExecStop=-sh -c '[ ! -e %4$s/made-env ] || find %4$s/project/.env -empty -delete'
            ExecStop=-sh -c '! grep -qs "^# Added by Understudy for %1$s," %4$s/exclude || sed -i --follow-symlinks "/^# Added by Understudy for %1$s,/,+1d" %4$s/exclude'
            ExecStop=-rm -f %4$s/project %4$s/made-env %4$s/exclude

            [Install]
            WantedBy=multi-user.target
            """
                .formatted(
                    agent,
                    NodeUnit.NAME,
                    name(agent),
                    OVERRIDES + agent,
                    "understudy-compose." + agent + ".override.yaml"));
  }
}
