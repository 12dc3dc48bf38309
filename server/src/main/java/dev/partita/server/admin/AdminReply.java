package dev.partita.server.admin;

import dev.partita.http.HttpResponse;
import dev.partita.http.Responder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Receives the result of a command, on any thread. Only the first result counts. */
final class AdminReply {
  private static final String JSON = "application/json";
  private static final int OK = 200;

  private final Consumer<HttpResponse> receiver;
  private final AtomicBoolean answered = new AtomicBoolean();

  AdminReply(Responder responder) {
    this.receiver = response -> responder.respond(() -> response);
  }

  private AdminReply(Consumer<HttpResponse> receiver) {
    this.receiver = receiver;
  }

  /** A reply that passes its response on, for a command that runs for another node. */
  static AdminReply to(Consumer<HttpResponse> receiver) {
    return new AdminReply(receiver);
  }

  /** The command succeeded. */
  void done(Map<String, ?> answer) {
    send(new HttpResponse(OK, JSON, AdminJson.write(answer)));
  }

  /** The command succeeded and returns text. */
  void done(String contentType, String text) {
    send(HttpResponse.text(OK, contentType, text));
  }

  /** The command failed. */
  void failed(int status, String why) {
    send(error(status, why));
  }

  /** Passes on the JSON response of another node. */
  void relay(int status, byte[] json) {
    send(new HttpResponse(status, JSON, json));
  }

  private void send(HttpResponse response) {
    if (answered.compareAndSet(false, true)) {
      receiver.accept(response);
    }
  }

  /** The response for an error. */
  static HttpResponse error(int status, String why) {
    Map<String, Object> error = new LinkedHashMap<>();
    error.put("Error", why);
    return new HttpResponse(status, JSON, AdminJson.write(error));
  }
}
