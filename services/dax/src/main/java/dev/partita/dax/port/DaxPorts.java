package dev.partita.dax.port;

import dev.partita.base.Clock;
import org.jspecify.annotations.Nullable;

/**
 * All that a DAX server needs from its host.
 *
 * @param tables if null, the server polls DescribeTable to notice that a table was recreated
 * @param clock its monotonic time decides when cache entries expire
 */
public record DaxPorts(
    Backend backend,
    @Nullable TableIdentities tables,
    AttributeListStore attributeLists,
    DaxCluster cluster,
    Clock clock,
    Gate gate) {

  /** The ports of a server that admits everyone. */
  public DaxPorts(
      Backend backend,
      @Nullable TableIdentities tables,
      AttributeListStore attributeLists,
      DaxCluster cluster,
      Clock clock) {
    this(backend, tables, attributeLists, cluster, clock, Gate.OPEN);
  }
}
