package io.understudy.agent;

/** Takes messages for the daemon. Any thread; never blocks. */
interface Reports {
  void send(String... fields);
}
