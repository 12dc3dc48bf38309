package dev.partita.bench.compare;

import static dev.partita.bench.compare.Ratio.Metric.P99;
import static dev.partita.bench.compare.Ratio.Metric.RATE;

import java.util.List;

/** A part of the comparison that can be selected. */
public enum Row {
  /** Three nodes against etcd on 8 connections. */
  FEW,
  /** Three nodes against etcd and one node on 256 connections. */
  MANY,
  /** Three nodes against one node at 1,000 puts per second. */
  PACED,
  /** One node against the bare server. */
  CEILING,
  /** Data of ten times the memory against a tenth of it. */
  LARGE;

  List<Ratio> ratios() {
    return switch (this) {
      case FEW ->
          List.of(
              new Ratio(Load.PUT_8, P99, Subject.CLUSTER, Subject.ETCD),
              new Ratio(Load.PUT_8, RATE, Subject.CLUSTER, Subject.ETCD));
      case MANY ->
          List.of(
              new Ratio(Load.PUT_256, RATE, Subject.CLUSTER, Subject.ETCD),
              new Ratio(Load.PUT_256, RATE, Subject.CLUSTER, Subject.SINGLE));
      case PACED -> List.of(new Ratio(Load.PUT_PACED, P99, Subject.CLUSTER, Subject.SINGLE));
      case CEILING ->
          List.of(
              new Ratio(Load.PUT_64, RATE, Subject.SINGLE, Subject.BARE),
              new Ratio(Load.GET_64, RATE, Subject.SINGLE, Subject.BARE));
      case LARGE ->
          List.of(
              new Ratio(Load.GET_PACED, P99, Subject.LARGE, Subject.SMALL),
              new Ratio(Load.PUT_PACED, P99, Subject.LARGE, Subject.SMALL));
    };
  }
}
