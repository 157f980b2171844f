package io.understudy.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.ConfigFixture;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class PositionsCommandTest {
  @TempDir private Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve("positions.csv");
  }

  private int verify(String... arguments) {
    CommandLine line =
        new CommandLine(new PositionsCommand())
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }

  @Test
  void whatWasUnderstoodIsPrintedInABoundedForm() throws Exception {
    StringBuilder text = new StringBuilder("account,instrument,instrument_class,quantity\n");
    for (int conid = 1; conid <= 500; conid++) {
      text.append("U%d,%d,STK,%d\n".formatted(conid % 50, conid, conid * 1000));
    }
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2026-03-02T10:00:00.5Z")));

    assertThat(verify("verify", file.toString())).isZero();
    assertThat(out.toString().lines())
        .hasSize(26)
        .startsWith(
            "Usable: CSV; positions: 500, accounts: 50, open orders: not said",
            "Written: 2026-03-02T10:00:00Z",
            "  ACCOUNT          POSITIONS",
            "  U1               10")
        .contains("  and 40 more", "  U1               1            STK      1000")
        .endsWith("  and 490 more");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void symbolsArePrintedAsTheyWereUnderstood() throws Exception {
    Files.writeString(
        file, "account,symbol,instrument_class,expiry,quantity\nU1,es,fut,2026-12,-2\n");

    assertThat(verify("verify", file.toString())).isZero();
    assertThat(out.toString())
        .containsPattern("INSTRUMENT .*\n  U1 +ES \\(FUT 202612\\) +FUT +-2\n");
  }

  private int verifyConfigured(String positions) throws IOException {
    ConfigFixture.create(directory).secret("db-secret", "reader");
    Path config = directory.resolve("understudyd.yaml");
    Files.writeString(config, ConfigFixture.MINIMAL + "    positions: {" + positions + "}\n");
    return verify("verify", "--config", config.toString());
  }

  @Test
  void withoutAFileTheConfiguredOneIsReadWithItsColumns() throws Exception {
    Files.writeString(
        file, "account,ticker,instrument_class,a,b,c,d,quantity\nU1,SPY,OPT,usd,202612,5,put,1\n");

    assertThat(
            verifyConfigured(
                "source: csv-file, path: positions.csv, columns: {symbol: ticker, currency: a, expiry: b, strike: c, right: d}"))
        .isZero();
    assertThat(out.toString()).contains("SPY (OPT 202612 @5 P USD)");
  }

  @Test
  void orTheConfiguredDatabaseIsAsked() throws Exception {
    String database = "127.0.0.1:" + FreePorts.next() + "/trading";

    assertThat(
            verifyConfigured(
                "source: postgresql, url: 'jdbc:postgresql://"
                    + database
                    + "', query: select 1, timeout: 100ms, user-file: db-secret, password-file: db-secret"))
        .isEqualTo(ExitStatus.USAGE);
    assertThat(err.toString()).contains(database + ": not reachable");
  }

  @Test
  void aFileOrAConfigurationIsNeeded() {
    assertThat(verify("verify")).isNotZero();
    assertThat(err.toString()).startsWith("Missing FILE or --config");
  }

  @Test
  void aMistakeIsNamedAndTheStatusSaysSo() throws Exception {
    Files.writeString(file, "account,instrument,instrument_class,quantity\nU1,AAPL,STK,1\n");

    assertThat(verify("verify", file.toString())).isEqualTo(ExitStatus.USAGE);
    assertThat(err.toString())
        .isEqualTo(
            "understudyd: "
                + file
                + ", line 2: 'AAPL' is not a valid conid (expected: IBKR's number of the contract,"
                + " like 265598; or none, and a symbol under 'symbol')\n");
    assertThat(out.toString()).isEmpty();
  }
}
