package io.understudy.node.driver.relay;

import java.util.concurrent.atomic.AtomicLong;

/** What has passed, and what was refused. Written by the event loop, read by any thread. */
final class Counters {
  final AtomicLong accepted = new AtomicLong();
  final AtomicLong refusedAsFull = new AtomicLong();
  final AtomicLong lost = new AtomicLong();
  final AtomicLong refusedAsSilent = new AtomicLong();
  final AtomicLong refusedAsFenced = new AtomicLong();
  final AtomicLong bytesToGateway = new AtomicLong();
  final AtomicLong bytesToClients = new AtomicLong();
  volatile int openConnections;
}
