package io.understudy.controller.verb.secret;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import io.understudy.controller.webapi.IbkrClient;
import io.understudy.controller.webapi.KeyFolder;
import io.understudy.controller.webapi.SessionTrial;
import io.understudy.controller.webapi.TokenTrial;
import io.understudy.oauth.AccessKeys;
import io.understudy.oauth.ConsumerKeys;
import io.understudy.oauth.LiveToken;
import java.net.URI;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The keys by which the driver web-api logs in. */
@Command(name = "webapi", description = "Make and check keys for IBKR's Web API.")
public final class WebApiVerb extends VerbGroup {
  private static final String REGISTRATION =
      "https://ndcdyn.interactivebrokers.com/sso/Login?action=OAUTH&RL=1";

  private final Understudy root;

  public WebApiVerb(Understudy root) {
    this.root = root;
  }

  @Command(
      name = "keys",
      description = "Make new keys, and say what IBKR must be given. This can take a few minutes.")
  int keys(
      @Parameters(paramLabel = "DIR", description = "A new private directory for them.")
          Path directory) {
    root.environment().tell("Searching for a large prime; this can take a few minutes.");
    new KeyFolder(directory).create();
    root.printer()
        .fact(
            """
            The keys are in %1$s. To register them:
              1. Log in at %2$s
                 with the user whose gateway will use them.
              2. Choose a consumer key of nine letters, and save it as %1$s/consumer-key.
              3. Upload public_signature.pem, public_encryption.pem and dhparam.pem.
              4. Generate the token, and save what is shown, which is shown only once, as
                 %1$s/access-token and %1$s/access-token-secret.
              5. Run `chmod 600 %1$s/*`, then `understudy webapi verify %1$s`.
            Activating a new consumer key usually takes IBKR a day, and has taken two weeks.\
            """
                .formatted(directory, REGISTRATION),
            Fields.of("directory", directory));
    return ExitCode.DONE.number();
  }

  @Command(
      name = "verify",
      description =
          "Check that keys are complete and belong together; with --ask-ibkr, that they work.")
  int verify(
      @Parameters(paramLabel = "DIR", description = "The directory of the keys.") Path directory,
      @Option(
              names = "--ask-ibkr",
              description = "Also ask IBKR for a token. That opens no session.")
          boolean askIbkr,
      @Option(
              names = "--open-session",
              description =
                  "Also open a brokerage session, ask for a quote and log out. Leaves the session"
                      + " of another login alone.")
          boolean openSession,
      @Option(
              names = "--upstream",
              paramLabel = "ADDRESS",
              defaultValue = "https://api.ibkr.com",
              description = "IBKR's address (default: ${DEFAULT-VALUE}).")
          URI upstream) {
    AccessKeys keys = new KeyFolder(directory).read();
    if (upstream.getHost() == null) {
      throw Failure.usage(
          "--upstream: " + upstream + " (expected: an address such as https://api.ibkr.com).");
    }
    boolean ask = askIbkr || openSession;
    if (ask && !(keys instanceof ConsumerKeys)) {
      throw Failure.usage(
          (openSession ? "--open-session" : "--ask-ibkr")
              + ": with OAuth 2.0, IBKR must be asked from a node's own address; leave it out.");
    }
    if (ask && keys instanceof ConsumerKeys consumer) {
      IbkrClient ibkr = new IbkrClient(upstream, root.environment().clock());
      LiveToken token = TokenTrial.run(ibkr, consumer);
      if (openSession) {
        new SessionTrial(ibkr, token).run();
      }
    }
    root.printer()
        .fact(
            ask
                ? "IBKR accepts the keys of "
                    + keys.name()
                    + (openSession
                        ? ". A brokerage session opened, answered and was closed."
                        : ". Add --open-session to test a session as well.")
                : "The keys of "
                    + keys.name()
                    + " are complete and belong together. Whether IBKR accepts them, "
                    + (keys instanceof ConsumerKeys
                        ? "--ask-ibkr says."
                        : "the first login shows."),
            Fields.of("consumerKey", keys.name()));
    return ExitCode.DONE.number();
  }

  @Command(
      name = "pack",
      description = "Check keys, and write them all into one file, which `apply` asks for.")
  int pack(
      @Parameters(paramLabel = "DIR", description = "The directory of the keys.") Path directory,
      @Parameters(paramLabel = "FILE", description = "A new private file, such as live-keys.")
          Path file) {
    AccessKeys keys = new KeyFolder(directory).pack(file);
    root.printer()
        .fact(
            "The keys of %s are in %s. Keep it as secret as a password."
                .formatted(keys.name(), file),
            Fields.of("file", file));
    return ExitCode.DONE.number();
  }
}
