package dev.partita.cli.transfer;

import dev.partita.base.Internal;
import dev.partita.client.ApiClient;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Asks an endpoint for its account, once. */
@Internal
public final class CallerAccount implements Supplier<Optional<String>> {
  private static final Pattern ACCOUNT = Pattern.compile("<Account>([0-9]{12})</Account>");

  private final ApiClient client;
  private boolean hasAsked;
  private Optional<String> account = Optional.empty();

  /** Sends nothing yet. */
  public CallerAccount(ApiClient client) {
    this.client = client;
  }

  /** Empty if the endpoint does not tell. */
  @Override
  public Optional<String> get() {
    if (!hasAsked) {
      hasAsked = true;
      try {
        String identity = client.callerIdentity().text();
        account = ACCOUNT.matcher(identity).results().findFirst().map(found -> found.group(1));
      } catch (IOException _) {
        // The reference stays unresolved, and is reported as such.
      }
    }
    return account;
  }
}
