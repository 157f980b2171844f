package io.understudy.controller.verb.cluster;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs that work on the cluster file and what is made from it. */
@Command(
    name = "cluster",
    description = "Describe a cluster in one file; install, grow, back up, repair or remove it.")
public final class ClusterVerb extends VerbGroup {

  /** The group with its verbs, in the order in which they are used. */
  public static CommandLine line(Understudy root) {
    return new CommandLine(new ClusterVerb())
        .addSubcommand(new ClusterInitVerb(root))
        .addSubcommand(new ClusterCheckVerb(root))
        .addSubcommand(new ClusterImportVerb(root))
        .addSubcommand(new ClusterGrowVerb(root))
        .addSubcommand(new ClusterApplyVerb(root))
        .addSubcommand(new ClusterSyncVerb(root))
        .addSubcommand(new ClusterRollbackVerb(root))
        .addSubcommand(new ClusterRecoverVerb(root))
        .addSubcommand(new ClusterReplaceVerb(root))
        .addSubcommand(new ClusterRemoveVerb(root))
        .addSubcommand(new ClusterRenderVerb(root))
        .addSubcommand(new ClusterDiffVerb(root))
        .addSubcommand(new ClusterQrVerb(root))
        .addSubcommand(new ClusterPassVerb(root))
        .addSubcommand(new ClusterRotateVerb(root))
        .addSubcommand(new ClusterRevokeVerb(root))
        .addSubcommand(new ClusterBackupVerb(root))
        .addSubcommand(new ClusterDoctorVerb(root));
  }
}
