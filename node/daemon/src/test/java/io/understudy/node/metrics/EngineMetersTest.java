package io.understudy.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.testing.SampleEngine;
import org.junit.jupiter.api.Test;

class EngineMetersTest {
  @Test
  void onlyAGatewayWithAnEngineHasItsSeries() {
    try (BusyNode node = new BusyNode()) {
      assertThat(node.scrape(ScrapeFormat.TEXT)).doesNotContain("engine", "other_node");

      node.holdsItsEngineBack();

      assertThat(node.scrape(ScrapeFormat.TEXT).lines())
          .contains(
              "understudy_engine_condition{condition=\"needs_operator\",gateway=\"live\"} 1.0",
              "understudy_engine_condition{condition=\"running\",gateway=\"live\"} 0.0",
              "understudy_engine_healthy{gateway=\"live\"} 0.0",
              "understudy_engine_message{gateway=\"live\",message=\"it has a copy\"} 1.0",
              "understudy_engine_restarts_total{gateway=\"live\"} 2.0",
              "understudy_engine_copy_age_seconds{gateway=\"live\"} 90.0",
              "understudy_engine_copy_behind{gateway=\"live\"} 1.0");
    }
  }

  @Test
  void aDifferenceHasAValueOnlyWhileAnotherNodeCanBeCompared() {
    String series = "understudy_project_differs{gateway=\"live\"}";
    try (BusyNode node = new BusyNode()) {
      node.seesTheProjectOfB("files/x=1");
      assertThat(node.scrape(ScrapeFormat.TEXT)).contains(series + " 0.0");
      node.seesTheProjectOfB("files/x=2");
      assertThat(node.scrape(ScrapeFormat.TEXT)).contains(series + " 1.0");
      node.seesTheProjectOfB("");
      assertThat(node.scrape(ScrapeFormat.TEXT)).doesNotContain(series);
    }
  }

  @Test
  void unansweredPlacesAndUnhealthyServicesAreCountedApart() {
    String places = "understudy_engine_unanswered_places{gateway=\"live\"} ";
    String services = "understudy_engine_unhealthy_services{gateway=\"live\"} ";
    try (BusyNode node = new BusyNode()) {
      node.hasAnEngineLike(SampleEngine.writingTo("/opt/data,engine_db"));
      assertThat(node.scrape(ScrapeFormat.TEXT)).contains(places + "2.0", services + "0.0");

      node.hasAnEngineLike(SampleEngine.inheriting("/opt/data"));
      assertThat(node.scrape(ScrapeFormat.TEXT)).contains(places + "0.0");

      node.hasAnEngineLike(SampleEngine.withUnhealthy("web"));
      assertThat(node.scrape(ScrapeFormat.TEXT))
          .contains(places + "0.0", services + "1.0")
          .contains("understudy_engine_healthy{gateway=\"live\"} 1.0")
          .contains("understudy_engine_service_failing{gateway=\"live\"} 0.0");
    }
  }
}
