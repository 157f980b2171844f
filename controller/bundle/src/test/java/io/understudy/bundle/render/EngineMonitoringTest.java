package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineMonitoringTest {
  private static final ClusterFile SILENT =
      Clusters.withGateway(
          Clusters.WEB_API
              + """
              , engine: {units: [engine.service], metrics: "http://127.0.0.1:8080/m",
                alert-rules: /run/own.yml}
              """);
  private static final ClusterFile ALERTING =
      new ClusterFile(
          SILENT.name(),
          SILENT.tunnel(),
          SILENT.hosts(),
          SILENT.ports(),
          SILENT.timings(),
          SILENT.gateways(),
          SILENT.operators(),
          Clusters.EVERY_CHANNEL,
          SILENT.log(),
          SILENT.drills());
  private static final String UNIT = "/etc/systemd/system/" + MonitoringUnits.PROMETHEUS;
  private static final String GOOD =
      "groups: [{name: own, rules: [{alert: Losing, expr: 'engine_loss > 1'}]}]\n";

  @TempDir private Path root;

  private static String file(ClusterFile cluster, String target) {
    return Rendered.file(Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), target);
  }

  @Test
  void withoutTheKeysOrWithoutPrometheusNothingIsAdded() {
    assertThat(file(Clusters.ALERTING, PrometheusConf.CONFIG)).doesNotContain("engine");
    assertThat(file(Clusters.ALERTING, UNIT)).doesNotContain("engine");
    assertThat(file(SILENT, PrometheusConf.CONFIG)).doesNotContain("engine");
  }

  @Test
  void prometheusLoadsOnlyCopiesThatWereCheckedAtItsStartOrReload() {
    assertThat(file(ALERTING, PrometheusConf.CONFIG)).doesNotContain("/run/own.yml");
    assertThat(file(ALERTING, UNIT))
        .containsSubsequence(
            "ExecStartPre=-" + EngineMonitoring.SCRIPT,
            "ExecReload=-" + EngineMonitoring.SCRIPT,
            " main alpha live=/run/own.yml\nExecReload=/bin/kill");
  }

  @Test
  void noMetricOfAnEngineCanTakeANameThatTheClustersRulesRead() {
    Pattern metric = Pattern.compile("(?<![\\w\":])[a-z]+[_:][a-z_:]+\\b(?!\\s*\\()");
    assertThat(
            RuleFile.expressions().stream()
                .map(expression -> expression.replaceAll("\\{[^}]*}", " "))
                .flatMap(expression -> metric.matcher(expression).results())
                .map(MatchResult::group))
        .contains("ib_connection_up")
        .allMatch(name -> name.matches(EngineMonitoring.TAKEN_NAMES));
  }

  @Test
  @LongTier
  void aBrokenFileIsReportedAndLeavesTheLastGoodRules() throws IOException {
    Tool.assumeInstalled("promtool", "prometheus");
    Path own = root.resolve("own.yml");
    Path loaded = root.resolve("loaded");

    assertThat(load("live=" + own)).contains("own.yml is missing");
    assertThat(loaded.toFile().list()).containsExactly("live.broken.yml");
    assertThat(Tool.run("promtool", "check", "rules", loaded + "/live.broken.yml").status())
        .isZero();

    Files.writeString(own, GOOD);
    assertThat(load("live=" + own)).doesNotContain("Did not load");
    assertThat(loaded.toFile().list()).containsExactly("live.yml");

    for (String bad : new String[] {GOOD.replace("> 1", ">"), GOOD + "#".repeat(300_000)}) {
      Files.writeString(own, bad);
      assertThat(load("live=" + own)).contains("Did not load");
      assertThat(loaded.toFile().list()).containsExactlyInAnyOrder("live.yml", "live.broken.yml");
      assertThat(loaded.resolve("live.yml")).hasContent(GOOD);
    }

    Files.writeString(own, GOOD);
    assertThat(load("paper=" + own)).doesNotContain("Did not load");
    assertThat(loaded.toFile().list()).containsExactly("paper.yml");
  }

  private String load(String pair) throws IOException {
    Path script =
        Files.writeString(root.resolve("script"), file(ALERTING, EngineMonitoring.SCRIPT));
    Tool.Ended ended = Tool.run("bash", script.toString(), root + "/loaded", "main", "alpha", pair);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  /** Two real servers in namespaces. The engine runs on beta, and alpha's rule file is broken. */
  @Test
  @LongTier
  void theStandbysPrometheusSeesTheLeadersEngineDespiteBrokenRules() {
    Tool.assumeInstalled("prometheus", "prometheus");
    Tool.assumeInstalled("curl", "curl");
    Tool.assumeNamespaces();
    Rendered.install(
        Rendered.bundle(ALERTING, Materials.STEADY, Clusters.ALPHA), root.resolve("alpha"));
    Rendered.install(
        Rendered.bundle(ALERTING, Materials.STEADY, Clusters.BETA), root.resolve("beta"));
    Tool.Ended ended =
        Tool.run(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--kill-child",
            "bash",
            "-euc",
            """
            cd "$1"
            mount -t tmpfs none /run
            ip netns add beta
            ip link add wg0 up type veth peer name wg0 netns beta
            ip address add 10.77.0.1/24 dev wg0
            ip link set lo up
            printf '%s\\n' 'address add 10.77.0.2/24 dev wg0' 'link set wg0 up' 'link set lo up' | ip -n beta -batch -
            beta() { nsenter --net=/run/netns/beta "$@"; }
            beta perl -MIO::Socket::IP -e 'my $server = IO::Socket::IP->new(LocalHost => "127.0.0.1",
                LocalPort => 8080, GetAddrInfoFlags => 0, Listen => 9) or die;
              while (my $client = $server->accept) {
                my $asked = <$client>;
                while (<$client>) { last if /^\\r$/ }
                print $client "HTTP/1.0 200 OK\\r\\nContent-Type: text/plain\\r\\n\\r\\nloss 7\\nib_connection_up 0\\n" if $asked =~ m{^GET /m };
              }' &
            echo 'groups: [' >/run/own.yml
            for node in alpha beta; do
              sed -i "s#/etc/\\|/var/lib/#$PWD/$node&#g; s/: 15s/: 1s/; s/: 10s/: 1s/" $node/etc/understudy/prometheus/prometheus.yml
              sed -n "s#/etc/\\|/var/lib/#$PWD/$node&#g; s/^ExecStartPre=-//p" $node/etc/systemd/system/understudy-prometheus.service | bash 2>/dev/null
            done
            prometheus --config.file=alpha/etc/understudy/prometheus/prometheus.yml --storage.tsdb.path=/run/a --web.listen-address=10.77.0.1:7490 2>/dev/null &
            beta prometheus --config.file=beta/etc/understudy/prometheus/prometheus.yml --storage.tsdb.path=/run/b --web.listen-address=10.77.0.2:7490 2>/dev/null &
            has() { curl -s --noproxy '*' http://10.77.0.1:7490/api/v1/query --data-urlencode "query=$1" | grep -q '"value"'; }
            for query in 'loss{job="engine", cluster="main", gateway="live", node="beta"} == 7' engine_ib_connection_up \\
              'up{job="engine", node="alpha"} == 0' 'max(up{job="engine"}) == 1' 'absent(ib_connection_up)' \\
              'ALERTS{alertname="EngineRulesBroken", node="alpha"}'; do
              until has "$query"; do
                if ((SECONDS > 120)); then echo "never: $query"; exit 1; fi
                sleep 0.5
              done
            done
            """,
            "test",
            root.toString());
    assertThat(ended.status()).as(ended.output()).isZero();
  }
}
