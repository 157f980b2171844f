package io.understudy.controller.verb.cluster;

import static io.understudy.controller.verb.cluster.ClusterOptions.parsed;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.bundle.cluster.Subnet;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a first cluster file, from options or from answers. */
@Command(
    name = "init",
    description = {
      "Write a first cluster file.",
      "--single begins with one machine. Without it and without --primary it asks, when there is a"
          + " terminal. --gateway names the gateway (default: live)."
    })
final class ClusterInitVerb implements Callable<Integer> {
  private static final String NAME_DEFAULT = "main";
  private static final String GATEWAY_DEFAULT = "live";
  private static final String OPERATOR_HOST_DEFAULT = "desk";

  private final Understudy root;
  private final Questions questions;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = ClusterOptions.FILE_DEFAULT,
      description = "The file to write (default: ./" + ClusterOptions.FILE_DEFAULT + ").")
  private Path file = Path.of(ClusterOptions.FILE_DEFAULT);

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The cluster's name (default: main).")
  private @Nullable String name;

  @Option(
      names = "--single",
      paramLabel = "HOST[=ADDRESS]",
      description = "The only host, which does everything; `cluster grow` adds others later.")
  private @Nullable String single;

  @Option(
      names = "--primary",
      paramLabel = "HOST=ADDRESS",
      description = "The first node, and the address at which its WireGuard is reached.")
  private @Nullable String primary;

  @Option(
      names = "--standby",
      paramLabel = "HOST=ADDRESS",
      description = "Another node, which can take over; may be repeated.")
  private List<String> standbys = new ArrayList<>();

  @Option(
      names = "--witness",
      paramLabel = "HOST=ADDRESS",
      description = "A host that only votes; may be repeated.")
  private List<String> witnesses = new ArrayList<>();

  @Option(
      names = "--operator",
      paramLabel = "NAME",
      description = "Name of an operator; may be repeated (default: your user name).")
  private List<String> operators = new ArrayList<>();

  @Option(
      names = "--operator-host",
      paramLabel = "HOST",
      description = "The host that operators work on (default: desk; with --single that host).")
  private @Nullable String operatorHost;

  @Option(
      names = "--trading",
      paramLabel = "HOST",
      description =
          "A host whose programs trade through the gateways, on whichever node they are; may be"
              + " repeated.")
  private List<String> tradingHosts = new ArrayList<>();

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      defaultValue = "client-portal",
      description = "client-portal, ib-gateway, web-api or external (default: client-portal).")
  private String driver = "client-portal";

  @Option(names = "--mode", paramLabel = "MODE", description = "live or paper (default: live).")
  private @Nullable String mode;

  @Option(
      names = "--second-factor",
      paramLabel = "KIND",
      description = "totp, push, operator, none, or passkey with ib-gateway (default: totp).")
  private @Nullable String secondFactor;

  @Option(
      names = "--subnet",
      paramLabel = "NETWORK",
      description = "The tunnel's network (default: 10.77.0.0/24).")
  private @Nullable String subnet;

  ClusterInitVerb(Understudy root) {
    this.root = root;
    this.questions = new Questions(root.environment());
  }

  @Override
  public Integer call() {
    refuseToOverwrite();
    if (single != null && !(primary == null && standbys.isEmpty() && witnesses.isEmpty())) {
      throw Failure.usage(
          "--single is for a cluster of one machine: omit it, or omit --primary, --standby and"
              + " --witness.");
    }
    boolean ask = single == null && primary == null && questions.possible();
    if (single == null && primary == null && !ask) {
      throw Failure.usage(
          "--primary HOST=ADDRESS is missing, and there is no terminal for a prompt. A cluster needs"
              + " --primary, --standby and --witness, or only --single HOST.");
    }
    ClusterDraft draft = draft(ask);
    try {
      var _ = draft.check(file.toString());
    } catch (ConfigException e) {
      throw Failure.usage(
          "Nothing was written, because the file would be invalid: " + e.getMessage());
    }
    write(draft.text());
    root.printer()
        .fact(
            "Wrote "
                + file
                + ". Every key that it leaves out has a default, see docs/reference/cluster-file.md.\n"
                + "Next: understudy cluster check"
                + (file.equals(Path.of(ClusterOptions.FILE_DEFAULT)) ? "" : " " + file),
            Fields.of("file", file));
    return ExitCode.DONE.number();
  }

  private ClusterDraft draft(boolean ask) {
    String cluster = value("--name", name, ask, "Name of the cluster", NAME_DEFAULT, Format.NAME);
    PublicHost first =
        single == null
            ? value(
                "--primary", primary, ask, "Primary, as NAME=ADDRESS", "", ClusterDraft.PUBLIC_HOST)
            : parsed("--single", single, ClusterDraft.SINGLE_HOST);
    ImmutableList<PublicHost> others = hosts("--standby", standbys, ask, "Standby");
    ImmutableList<PublicHost> votes = witnesses(others, ask);
    if (1 + others.size() + votes.size() > ClusterDraft.VOTERS_MAX) {
      throw Failure.usage(
          "The number of voting hosts (primary, standbys and witnesses) must be "
              + ClusterDraft.VOTERS_MAX
              + " at most.");
    }
    Subnet network =
        value(
            "--subnet",
            subnet,
            ask,
            "Network of the tunnel, used nowhere else",
            ClusterDraft.SUBNET_DEFAULT.toString(),
            ClusterDraft.SUBNET);
    String desk =
        value(
            "--operator-host",
            operatorHost,
            ask,
            "Host that operators work on",
            single == null ? OPERATOR_HOST_DEFAULT : first.id(),
            ClusterDraft.HOST_NAME);
    return new ClusterDraft(
        cluster,
        network,
        first,
        others,
        votes,
        desk,
        operators(ask),
        parsed("--trading", tradingHosts, ClusterDraft.HOST_NAME),
        ImmutableList.of(gateway(ask)));
  }

  private GatewayDraft gateway(boolean ask) {
    Driver logsIn = parsed("--driver", driver, Format.oneOf(Driver.class));
    if (logsIn == Driver.WEB_API && secondFactor != null) {
      throw Failure.usage("--second-factor: the driver web-api has none; leave it out.");
    }
    return GatewayDraft.of(
        value(
            "--gateway",
            root.gatewayName().orElse(null),
            ask,
            "Name of the gateway",
            GATEWAY_DEFAULT,
            ClusterDraft.GATEWAY_NAME),
        logsIn,
        value("--mode", mode, ask, "live or paper", "live", Format.oneOf(Mode.class)),
        logsIn == Driver.WEB_API
            ? SecondFactor.NONE
            : value(
                "--second-factor",
                secondFactor,
                ask,
                "Second factor: totp, push, operator or none",
                "totp",
                Format.oneOf(SecondFactor.class)));
  }

  private ImmutableList<PublicHost> witnesses(ImmutableList<PublicHost> others, boolean ask) {
    boolean enough = others.size() % 2 == 0 && !others.isEmpty();
    return hosts("--witness", witnesses, ask && !enough, "Witness");
  }

  /** Those of the option, else one that is asked for. */
  private ImmutableList<PublicHost> hosts(
      String option, List<String> given, boolean ask, String what) {
    if (given.isEmpty() && ask) {
      return ImmutableList.of(
          value(option, null, true, what + ", as NAME=ADDRESS", "", ClusterDraft.PUBLIC_HOST));
    }
    return parsed(option, given, ClusterDraft.PUBLIC_HOST);
  }

  private ImmutableList<String> operators(boolean ask) {
    if (!operators.isEmpty()) {
      return ImmutableSet.copyOf(parsed("--operator", operators, Format.NAME)).asList();
    }
    String standard = ClusterOptions.defaultOperator(root.environment());
    return ImmutableList.of(
        value("--operator", null, ask, "Name of the first operator", standard, Format.NAME));
  }

  private <T> T value(
      String option,
      @Nullable String given,
      boolean ask,
      String question,
      String standard,
      Format<T> format) {
    if (given != null) {
      return parsed(option, given, format);
    }
    return ask
        ? questions.answer(question, standard, text -> parsed(question, text, format))
        : parsed(option, standard, format);
  }

  private void refuseToOverwrite() {
    if (Files.exists(file)) {
      throw exists();
    }
  }

  private Failure exists() {
    return Failure.usage(
        file + " already exists and was not changed. Name another file, or edit this one.");
  }

  private void write(String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    } catch (FileAlreadyExistsException e) {
      throw exists();
    } catch (IOException e) {
      throw Failure.usage(
          file + " cannot be written: check its folder and your permissions there.");
    }
  }
}
