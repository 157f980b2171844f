package io.understudy.lab.hosts;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import java.nio.file.Path;

/** A second operator gets a phone, which a Debian with the phone's tunnel plays. */
final class FirstDayPhone {
  private static final String DEVICE = FirstDay.FOLDER + "/bundles/night.phone";

  private FirstDayPhone() {}

  static String halts(FirstDay day) {
    HostsWorld world = day.scene().world();
    var _ =
        day.types(
            "sed -i -e '/^  night:/d' -e '/^operators:/a\\  night: {role: operator, devices: {phone: 10.77.0.31}}' %s/cluster.yaml"
                .formatted(FirstDay.FOLDER));
    var _ = day.types(FirstDayUse.APPLY);
    DebianHost leader = day.settled();
    DebianHost phone = world.stranger();
    HostsInstall.put(
        day.first().disk(DEVICE + "/understudy.conf"), phone, "/etc/wireguard/understudy.conf");
    var _ = phone.says("systemctl", "restart", "wg-quick@understudy");
    String pass =
        day.operatorOn(day.first())
            .types(0, FirstDay.LIMIT, "cluster", "pass", DEVICE + "/night.key")
            .output();
    Path header =
        PrivateFiles.write(world.folder().resolve("pass"), "Authorization: Bearer " + pass.strip());

    Finished halted = halt(day, phone, leader, header);
    if (halted.exitCode() != 0) {
      throw new LabException("The phone could not halt: " + halted.output());
    }
    var _ =
        day.operatorOn(leader)
            .waits(HostsScene.SERVICE_LIMIT, "The phone's halt", view -> !view.serves(leader.id()));
    day.expectOnlyReads(leader);
    var _ = day.types("understudy unhalt --reason 'all is well'");

    var _ = day.types("understudy cluster revoke operator night");
    var _ = day.types(FirstDayUse.APPLY);
    DebianHost node = day.settled();
    // The phone has lost its tunnel too, so the pass is tried from a node.
    Finished refused = halt(day, node, node, header);
    if (!refused.output().contains("401") || !day.relayAnswers(node)) {
      throw new LabException("A revoked pass was not refused: " + refused.output());
    }
    // Reads pass in a halt too, so the status must show that there is none.
    var _ = day.awaitService(node);
    return "halted through its tunnel; after revoke its pass gets 401";
  }

  private static Finished halt(FirstDay day, DebianHost from, DebianHost node, Path header) {
    return day.curl(
        from,
        "--header",
        "@" + header,
        "--json",
        "{\"reason\":\"woken at night\"}",
        "https://%s:7481/api/halt".formatted(node.tunnelAddress()));
  }
}
