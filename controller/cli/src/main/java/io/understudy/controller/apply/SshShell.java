package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Root's shell through the user's own ssh, or on this machine, with sudo where that is needed. */
public final class SshShell implements Shell {
  /** Overrides the user's ForwardAgent: root on a host could open the nodes with that agent. */
  public static final String NO_AGENT = "-a";

  private static final int OUTPUT_MAX = 1 << 20;
  private static final int PASSWORD_TRIES = 3;
  private static final int SSH_FAILED = 255;
  private static final int TIMED_OUT = 124;

  /** A script's first line of output after sudo has taken the password. */
  private static final String STARTED = "understudy-started";

  /** Longer than ssh waits for a silent host. */
  private static final Duration START_MAX = Duration.ofSeconds(90);

  /** How long a program may take to end after it was told to. */
  private static final Duration GRACE = Duration.ofSeconds(20);

  /** With these, ssh gives up on a host that has been silent for a minute. */
  private static final ImmutableList<String> SSH =
      ImmutableList.of(
          "ssh",
          "-T",
          NO_AGENT,
          "-oConnectTimeout=15",
          "-oServerAliveInterval=15",
          "-oServerAliveCountMax=4");

  /** Holds the lock and the folders until its input ends, which it does when this program dies. */
  private static final String HOLD =
      """
      exec 9>%1$s.lock; flock -n 9 || { echo busy; exit; }
      trap 'rm -rf %1$s %2$s' EXIT; trap exit HUP INT TERM PIPE
      rm -rf %1$s %2$s; mkdir -m 700 %1$s %2$s || exit
      echo held; cat >/dev/null
      """
          .formatted(PRIVATE, LARGE);

  private final String host;
  private final ImmutableList<String> launcher;
  private final ImmutableList<String> hangUp;
  private String sudo = "";
  private Optional<String> password = Optional.empty();
  private boolean passwordAccepted;
  private @Nullable Process holder;

  /**
   * @param launcher runs the command line that follows it
   * @param hangUp ends the shared connection; empty if there is none
   */
  SshShell(String host, ImmutableList<String> launcher, ImmutableList<String> hangUp) {
    this.host = host;
    this.launcher = launcher;
    this.hangUp = hangUp;
  }

  /**
   * Opens the shell of this machine.
   *
   * @param passwords gives the password for sudo at the first, second and third attempt
   */
  public static Shell local(String host, Function<Integer, String> passwords) {
    // Without a terminal, sudo cannot take what the user types for this program.
    return new SshShell(host, ImmutableList.of("setsid", "-w", "sh", "-c"), ImmutableList.of())
        .open(passwords);
  }

  /**
   * How ssh runs on this machine.
   *
   * @param user whose keys and settings it uses, if root runs it for another user
   * @param socket for the one connection that all commands share, in a private folder of that user
   * @param errors a file in a private folder of this program
   */
  public record Client(Optional<String> user, Path socket, Path errors) {
    ImmutableList<String> ssh(String... arguments) {
      ImmutableList.Builder<String> command = ImmutableList.builder();
      user.ifPresent(name -> command.add("/usr/sbin/runuser", "-u", name, "--"));
      return command.addAll(SSH).add("-S", socket.toString()).add(arguments).build();
    }
  }

  /** Connects to another machine. */
  public static Shell remote(
      String host, String destination, Client client, Function<Integer, String> passwords) {
    Path errors = client.errors();
    try {
      // The connection stays in the background, and would keep a pipe open.
      Process first =
          new ProcessBuilder(client.ssh("-M", "-oControlPersist=300", "--", destination, "true"))
              .redirectOutput(Redirect.DISCARD)
              .redirectError(errors.toFile())
              .start();
      first.getOutputStream().close();
      int status = first.onExit().join().exitValue();
      if (status != 0) {
        throw new Failure(
            ExitCode.UNREACHABLE,
            "HOST_UNREACHABLE",
            "%1$s: `ssh %2$s` failed (%3$s). No host was changed. Name another destination with --ssh %1$s=USER@ADDRESS, or leave the host out with --skip %1$s."
                .formatted(
                    host,
                    destination,
                    new Reply(status, new String(Files.readAllBytes(errors), UTF_8)).lastLine()));
      }
    } catch (IOException e) {
      throw Failure.usage("ssh cannot be started: install OpenSSH's client (openssh-client).");
    }
    return new SshShell(
            host, client.ssh("--", destination), client.ssh("-O", "exit", "--", destination))
        .open(passwords);
  }

  Shell open(Function<Integer, String> passwords) {
    try {
      becomeRoot(passwords);
      hold();
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void becomeRoot(Function<Integer, String> passwords) {
    Reply root = run("[ \"$(id -u)\" = 0 ]");
    if (root.status() == 0) {
      return;
    }
    if (root.status() != 1) {
      throw Failure.usage(
          "Cannot run commands on %s (%s). No host was changed.".formatted(host, root.lastLine()));
    }
    if (run("command -v sudo").status() != 0) {
      throw Failure.usage(
          "%1$s has no sudo: install it there, or connect as root with --ssh %1$s=root@ADDRESS."
              .formatted(host));
    }
    // With -k sudo always reads the password, or never. So no script gets it as its input.
    sudo = "sudo -k -n ";
    Reply reply = run("true");
    for (int attempt = 1; reply.status() != 0 && attempt <= PASSWORD_TRIES; attempt++) {
      sudo = "sudo -k -S -p '' ";
      password = Optional.of(passwords.apply(attempt));
      reply = run("true");
    }
    if (reply.status() != 0) {
      throw Failure.usage(
          "%s: sudo refused (%s). No host was changed.".formatted(host, reply.lastLine()));
    }
    passwordAccepted = password.isPresent();
  }

  private void hold() {
    String last;
    try {
      Process process = prepare("", HOLD).redirectErrorStream(true).start();
      holder = process;
      authenticate(process.getOutputStream());
      last = within(BRIEF, () -> answerOf(process)).orElse("no answer");
    } catch (IOException e) {
      last = String.valueOf(e.getMessage());
    }
    if (last.equals("held")) {
      return;
    }
    throw new Failure(
        ExitCode.REFUSED,
        "HOST_BUSY",
        last.equals("busy")
            ? "Another `understudy cluster apply` is running on %s, or two hosts have the same ssh destination. No host was changed."
                .formatted(host)
            : "%s cannot be prepared (%s). No host was changed.".formatted(host, last));
  }

  private static String answerOf(Process holder) {
    String last = "no answer";
    try {
      BufferedReader reader = holder.inputReader(UTF_8);
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        last = line;
        if (line.equals("held")) {
          break;
        }
      }
      return last;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public Reply run(String script, Duration limit, Input input, Consumer<String> lines) {
    return run(
        script,
        limit,
        input,
        /* merged= */ true,
        process -> () -> read(process, process.inputReader(UTF_8), lines));
  }

  @Override
  public Reply copy(String script, Input input, OutputStream output) {
    return run(script, LONG, input, /* merged= */ false, process -> passing(process, output));
  }

  /** Reads the errors from now on, because a full pipe would keep the script from starting. */
  private static Supplier<Reply> passing(Process process, OutputStream output) {
    CompletableFuture<Reply> errors =
        CompletableFuture.supplyAsync(
            () -> read(process, process.errorReader(UTF_8), _ -> {}),
            Thread.ofPlatform().daemon()::start);
    return () -> {
      try {
        process.getInputStream().transferTo(output);
        return errors.join();
      } catch (IOException e) {
        return new Reply(NOT_READ, String.valueOf(e.getMessage()));
      }
    };
  }

  private Reply run(
      String script,
      Duration limit,
      Input input,
      boolean merged,
      Function<Process, Supplier<Reply>> reader) {
    // sudo-rs before 0.2.7 reads beyond the password, so the input waits for the script's start.
    String announced = passwordAccepted ? "echo " + STARTED + "\n" + script : script;
    try {
      // The host ends the script, because the end of ssh would leave it running.
      Process process =
          prepare("timeout -k 10 %d ".formatted(limit.toSeconds()), announced)
              .redirectErrorStream(merged)
              .start();
      Supplier<Reply> reading = reader.apply(process);
      Optional<Reply> reply = within(limit.plus(GRACE), () -> converse(process, input, reading));
      process.destroyForcibly();
      return reply
          .filter(ended -> ended.status() != TIMED_OUT)
          .orElse(new Reply(TIMED_OUT, "a command did not end within " + limit.toSeconds() + " s"));
    } catch (IOException e) {
      return new Reply(SSH_FAILED, String.valueOf(e.getMessage()));
    }
  }

  private Reply converse(Process process, Input input, Supplier<Reply> reading) {
    Optional<String> refusal = Optional.empty();
    // If the password has changed, sudo waits for another one until its input ends.
    CompletableFuture<Void> endOfInput =
        CompletableFuture.runAsync(
            () -> feed(process, _ -> {}),
            CompletableFuture.delayedExecutor(START_MAX.toSeconds(), TimeUnit.SECONDS));
    try {
      authenticate(process.getOutputStream());
      if (passwordAccepted) {
        refusal = outputWithoutStart(process.getInputStream());
      }
    } catch (IOException e) {
      // The command has ended. Its output and exit status say why.
    }
    endOfInput.cancel(false);
    Thread.ofPlatform().daemon().start(() -> feed(process, input));
    Reply reply = reading.get();
    return refusal.map(text -> new Reply(reply.status(), text + reply.output())).orElse(reply);
  }

  /** Reads no further than the script's first line. Returns all output if that line never comes. */
  private static Optional<String> outputWithoutStart(InputStream output) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = output.read(); next >= 0 && read.size() < OUTPUT_MAX; next = output.read()) {
      read.write(next);
      if (next != '\n') {
        line.write(next);
      } else if (line.toString(UTF_8).endsWith(STARTED)) {
        return Optional.empty();
      } else {
        line.reset();
      }
    }
    return Optional.of(read.toString(UTF_8));
  }

  private static Reply read(Process process, BufferedReader reader, Consumer<String> lines) {
    StringBuilder output = new StringBuilder();
    try (reader) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.accept(line);
        if (output.length() < OUTPUT_MAX) {
          output.append(line).append('\n');
        }
      }
    } catch (IOException e) {
      return new Reply(SSH_FAILED, String.valueOf(e.getMessage()));
    }
    return new Reply(process.onExit().join().exitValue(), output.toString());
  }

  private static void feed(Process process, Input input) {
    try (OutputStream stream = process.getOutputStream()) {
      input.writeTo(stream);
    } catch (IOException e) {
      // The script has ended, or finds its input incomplete. Its exit status says so.
    }
  }

  private void authenticate(OutputStream stream) throws IOException {
    if (password.isPresent()) {
      stream.write((password.get() + "\n").getBytes(UTF_8));
      stream.flush();
    }
  }

  private ProcessBuilder prepare(String prefix, String script) {
    List<String> command =
        ImmutableList.<String>builder()
            .addAll(launcher)
            .add(sudo + prefix + "bash -c " + Shell.quote(script))
            .build();
    return new ProcessBuilder(command);
  }

  private static void end(Process process) {
    if (within(GRACE, process.onExit().thenApply(Optional::of)).isEmpty()) {
      process.destroyForcibly();
    }
  }

  private static <T> Optional<T> within(Duration limit, CompletableFuture<Optional<T>> work) {
    return work.completeOnTimeout(Optional.empty(), limit.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  /** Reading from a process cannot be interrupted, so another thread does it. */
  private static <T> Optional<T> within(Duration limit, Supplier<T> reading) {
    return within(
        limit,
        CompletableFuture.supplyAsync(
            () -> Optional.of(reading.get()), Thread.ofPlatform().daemon()::start));
  }

  @Override
  public void close() {
    try {
      Process process = holder;
      if (process != null) {
        process.getOutputStream().close();
        end(process);
      }
      if (!hangUp.isEmpty()) {
        end(new ProcessBuilder(hangUp).redirectError(Redirect.DISCARD).start());
      }
    } catch (IOException e) {
      // The connection is gone, so the host has cleaned up by itself.
    }
  }
}
