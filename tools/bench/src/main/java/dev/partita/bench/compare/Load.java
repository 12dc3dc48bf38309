package dev.partita.bench.compare;

import dev.partita.bench.Operation;
import java.util.Optional;

/** What the generator sends in one measurement. */
enum Load {
  PUT_8("put, 8 connections", Operation.PUT, 8, 0),
  PUT_256("put, 256 connections", Operation.PUT, 256, 0),
  PUT_PACED("put, 1000/s", Operation.PUT, 64, 1000),
  GET_PACED("get, 1000/s", Operation.GET, 64, 1000),
  PUT_64("put, 64 connections", Operation.PUT, 64, 0),
  GET_64("get, 64 connections", Operation.GET, 64, 0);

  final String label;
  final Operation operation;
  final int connections;
  private final double rate;

  Load(String label, Operation operation, int connections, double rate) {
    this.label = label;
    this.operation = operation;
    this.connections = connections;
    this.rate = rate;
  }

  /** Requests per second; empty for a closed loop. */
  Optional<Double> rate() {
    return rate == 0 ? Optional.empty() : Optional.of(rate);
  }
}
