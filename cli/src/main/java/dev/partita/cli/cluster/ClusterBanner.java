package dev.partita.cli.cluster;

import java.io.PrintWriter;

/** What {@code partita cluster start} prints once its nodes are ready. */
final class ClusterBanner {
  private ClusterBanner() {}

  /** {@code option} names the cluster's directory in the suggested commands, or is empty. */
  static void print(PrintWriter out, LocalCluster cluster, String program, String option) {
    out.println("data    " + cluster.directory());
    if (cluster.certificates().exist()) {
      out.println("trust   --ca-cert " + cluster.certificates().authority());
    }
    if (cluster.administratorKeys() != null) {
      out.println("sign    --credentials " + cluster.administratorKeys());
    }
    out.println("try     " + program + " cluster status" + option);
    out.println("        " + program + " cluster kill 1" + option);
    out.println("ready   every node takes every request; Ctrl-C ends them all");
    out.flush();
  }
}
