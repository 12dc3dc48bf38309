package dev.partita.bench.latency;

import dev.partita.bench.Operation;
import dev.partita.bench.ycsb.YcsbWorkload;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The medians of a {@link Sweep} as SVG: a panel for each operation, on one logarithmic scale. */
final class SweepChart {
  private static final List<Integer> PERCENTILES = List.of(50, 99);
  private static final int LEFT = 60;
  private static final int TOP = 75;
  private static final int WIDTH = 340;
  private static final int HEIGHT = 250;
  private static final int PANEL_STEP = 420;

  private final Sheet sheet;
  private final StringBuilder svg = new StringBuilder();
  private int lowestPower = Integer.MAX_VALUE;
  private int highestPower = Integer.MIN_VALUE;

  private SweepChart(Sheet sheet) {
    this.sheet = sheet;
  }

  /** Throws {@link IllegalArgumentException} if the sheet lacks a latency. */
  static String of(Sheet sheet) {
    return new SweepChart(sheet).draw();
  }

  private String draw() {
    for (Operation operation : Sweep.OPERATIONS) {
      for (YcsbWorkload workload : Sweep.WORKLOADS) {
        for (int percent : Sweep.PERCENTS) {
          PERCENTILES.forEach(rank -> include(Sweep.latency(workload, percent, operation, rank)));
        }
      }
    }
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='850' height='385' viewBox='0 0 850 385'"
            + " font-family='sans-serif' font-size='13' fill='#222'>");
    add("<title>Latency of YCSB workloads A and B by load</title>");
    add("<rect width='850' height='385' fill='#fff'/>");
    legend();
    for (int i = 0; i < Sweep.OPERATIONS.size(); i++) {
      add("<g transform='translate(%d %d)'>", LEFT + i * PANEL_STEP, TOP);
      panel(Sweep.OPERATIONS.get(i));
      add("</g>");
    }
    add("</svg>");
    return svg.toString();
  }

  private void include(String figure) {
    double power = Math.log10(sheet.median(figure));
    if (!Double.isFinite(power)) {
      throw new IllegalArgumentException("no request was measured for " + figure);
    }
    lowestPower = Math.min(lowestPower, (int) Math.floor(power));
    highestPower = Math.max(highestPower, (int) Math.floor(power) + 1);
  }

  private void legend() {
    int x = LEFT;
    for (YcsbWorkload workload : Sweep.WORKLOADS) {
      add("<path d='M%d 20h24' stroke='%s' stroke-width='3'/>", x, colour(workload));
      add(
          "<text x='%d' y='24'>YCSB %s, capacity %,.0f/s</text>",
          x + 30, workload, sheet.median(Sweep.capacity(workload)));
      x += 250;
    }
    for (int percentile : PERCENTILES) {
      add("<path d='M%d 20h24' stroke='#555' %s/>", x, style(percentile));
      add("<text x='%d' y='24'>p%d</text>", x + 30, percentile);
      x += 80;
    }
  }

  private void panel(Operation operation) {
    add("<text y='-14' font-weight='bold'>%s latency, ms</text>", operation.apiName());
    for (int power = lowestPower; power <= highestPower; power++) {
      double y = y(Math.pow(10, power));
      add("<path d='M0 %.1fh%d' stroke='#ddd'/>", y, WIDTH);
      String label = BigDecimal.ONE.scaleByPowerOfTen(power).toPlainString();
      add("<text x='-8' y='%.1f' text-anchor='end'>%s</text>", y + 4, label);
    }
    for (int percent : Sweep.PERCENTS) {
      add("<text x='%.1f' y='%d' text-anchor='middle'>%d</text>", x(percent), HEIGHT + 20, percent);
    }
    add(
        "<text x='%d' y='%d' text-anchor='middle'>offered load, %% of capacity</text>",
        WIDTH / 2, HEIGHT + 42);
    for (YcsbWorkload workload : Sweep.WORKLOADS) {
      PERCENTILES.forEach(percentile -> line(operation, workload, percentile));
    }
  }

  private void line(Operation operation, YcsbWorkload workload, int percentile) {
    StringJoiner points = new StringJoiner(" ");
    for (int percent : Sweep.PERCENTS) {
      double y = y(sheet.median(Sweep.latency(workload, percent, operation, percentile)));
      points.add(String.format(Locale.ROOT, "%.1f,%.1f", x(percent), y));
      add("<circle cx='%.1f' cy='%.1f' r='3' fill='%s'/>", x(percent), y, colour(workload));
    }
    add(
        "<polyline points='%s' fill='none' stroke='%s' %s/>",
        points, colour(workload), style(percentile));
  }

  private static String colour(YcsbWorkload workload) {
    return workload == YcsbWorkload.A ? "#0072b2" : "#d55e00";
  }

  private static String style(int percentile) {
    return percentile == 50 ? "stroke-width='2'" : "stroke-width='2' stroke-dasharray='5 4'";
  }

  private static double x(int percent) {
    return WIDTH * percent / 100.0;
  }

  private double y(double millis) {
    return HEIGHT * (highestPower - Math.log10(millis)) / (highestPower - lowestPower);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
