package dev.partita.triggers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.signature.Sha256;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The consumer to which a checkpoint belongs: its target, and the records that it selects.
 *
 * @param id a hash, because URLs and command lines may contain secrets; it is too short to confirm
 *     a guess of a long one
 * @param label for messages; has no arguments, path or query
 */
record ConsumerIdentity(String id, String label) {
  private static final int ID_BYTES = 4;

  static ConsumerIdentity of(TriggerHandler handler, TriggerSettings.Batching batching) {
    return switch (handler) {
      case CommandTarget target ->
          of("command " + target.command().getFirst(), target.command(), batching);
      case HttpTarget target -> of("URL at " + target.origin(), target.address(), batching);
      case FunctionTarget target -> of("handler " + target.handler(), List.of(), batching);
      // The class name of a lambda changes from run to run.
      default -> of("Java handler", List.of(), batching);
    };
  }

  private static ConsumerIdentity of(
      String label, List<String> target, TriggerSettings.Batching batching) {
    List<String> parts = new ArrayList<>(List.of(label, Integer.toString(target.size())));
    parts.addAll(target);
    batching.events().stream().map(EventName::name).sorted().forEach(parts::add);
    batching.filters().stream().sorted().forEach(parts::add);
    byte[] hash = Sha256.of(String.join("\0", parts).getBytes(UTF_8));
    return new ConsumerIdentity(HexFormat.of().formatHex(hash, 0, ID_BYTES), label);
  }
}
