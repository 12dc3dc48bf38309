package dev.partita.bench;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The JSON body of one kind of request, encoded once. The variable parts have a fixed number of
 * digits. A request is therefore a copy with a few changed bytes, and all bodies have the same
 * length.
 */
final class RequestTemplate {
  private final Operation operation;
  private final byte[] body;
  private final Digits[] varying;

  /**
   * A variable part.
   *
   * @param offset in the body
   * @param length the number of digits, with leading zeros
   */
  record Digits(int offset, int length, ToLongFunction<PlannedRequest> value) {}

  /**
   * Creates a template.
   *
   * @param text the complete body, only ASCII, with any digits in the variable parts
   * @param varying the variable parts in order, at least one
   */
  RequestTemplate(Operation operation, String text, List<Digits> varying) {
    this.operation = operation;
    this.body = text.getBytes(StandardCharsets.US_ASCII);
    this.varying = varying.toArray(Digits[]::new);
  }

  /** Creates the template for an operation. */
  static RequestTemplate of(
      Operation operation,
      boolean inCollection,
      BenchmarkSettings.Target target,
      BenchmarkSettings.Workload workload) {
    return new TemplateWriter(inCollection, target.table(), workload).write(operation);
  }

  Operation operation() {
    return operation;
  }

  /** The length of every body in bytes. */
  int length() {
    return body.length;
  }

  /** The end of the last variable part. */
  int patchedLength() {
    Digits last = varying[varying.length - 1];
    return last.offset + last.length;
  }

  /** Writes a complete body at {@code offset}. */
  void copyTo(byte[] target, int offset, PlannedRequest request) {
    System.arraycopy(body, 0, target, offset, body.length);
    patch(target, offset, request);
  }

  /** Overwrites only the variable parts of a body that already exists at {@code offset}. */
  void patch(byte[] target, int offset, PlannedRequest request) {
    for (Digits digits : varying) {
      int first = offset + digits.offset;
      long rest = digits.value.applyAsLong(request);
      for (int i = first + digits.length - 1; i >= first; i--) {
        long tenth = rest / 10;
        target[i] = (byte) ('0' + (rest - tenth * 10));
        rest = tenth;
      }
    }
  }
}
