package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import java.util.Collections;
import java.util.Locale;

/**
 * What the owner of first-day/external/owner types. The lines run in the project's folder, where
 * {@code $PG} is the folder of PostgreSQL's programs, {@code $COLUMN} a new name, and {@code sql} a
 * query from outside.
 */
enum Chore {
  RESTORE("stop, a slow restore, and start"),
  MIGRATE_EXEC("a migration by up -d --no-deps and exec"),
  MIGRATE_RUN("a migration by run --rm"),
  UNCHANGED("up -d ten times, with nothing changed"),
  BUILD("up -d --build with a new trader"),
  DOWN_UP("down, and up -d"),
  RESTART("restart"),
  DOCKER_RESTART("a restart of Docker");

  final String purpose;

  Chore(String purpose) {
    this.purpose = purpose;
  }

  String step() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  ImmutableList<String> lines() {
    return switch (this) {
      case RESTORE ->
          ImmutableList.of(
              "docker compose stop engine",
              "docker compose exec -T db $PG/pg_dump -h /tmp --clean >/root/dump.sql",
              "sql 'table orders order by 1' >/root/dumped",
              "{ sed '/^COPY /,$d' /root/dump.sql; sleep 25; sed -n '/^COPY /,$p' /root/dump.sql; } | docker compose exec -T db $PG/psql -h /tmp -q -v ON_ERROR_STOP=1",
              "sql 'table orders order by 1' >/root/restored",
              "docker compose start engine");
      case MIGRATE_EXEC ->
          ImmutableList.of(
              "docker compose build engine",
              "docker compose up -d --no-deps engine && docker compose exec -T engine sh /opt/migrate.sh $COLUMN");
      case MIGRATE_RUN ->
          ImmutableList.of("docker compose run --rm -T engine sh /opt/migrate.sh $COLUMN");
      case UNCHANGED -> ImmutableList.copyOf(Collections.nCopies(10, "docker compose up -d"));
      case BUILD -> ImmutableList.of("docker compose up -d --build");
      case DOWN_UP -> ImmutableList.of("docker compose down && docker compose up -d");
      case RESTART -> ImmutableList.of("docker compose restart");
      case DOCKER_RESTART -> ImmutableList.of("systemctl restart docker");
    };
  }

  /** Prints {@code t} if the database is as it should be afterwards. */
  String dataCheck() {
    String whole =
        "count(*) = max(number) and exists (select from pg_constraint where conname = 'orders_pkey')";
    return switch (this) {
      case RESTORE ->
          "test -s /root/dumped && cmp /root/dumped /root/restored && sql \"select %s from orders\""
              .formatted(whole);
      case MIGRATE_EXEC, MIGRATE_RUN ->
          "sql \"select %s and count($COLUMN) = count(*) from orders\"".formatted(whole);
      case UNCHANGED, BUILD, DOWN_UP, RESTART, DOCKER_RESTART ->
          "sql \"select %s from orders\"".formatted(whole);
    };
  }

  /** Whether the owner edits the trader first. */
  boolean deploys() {
    return this == MIGRATE_EXEC || this == BUILD;
  }

  /** Each migration places one order. */
  int jobs() {
    return this == MIGRATE_EXEC || this == MIGRATE_RUN ? 1 : 0;
  }

  boolean restartsGateway() {
    return this == DOWN_UP || this == RESTART || this == DOCKER_RESTART;
  }
}
