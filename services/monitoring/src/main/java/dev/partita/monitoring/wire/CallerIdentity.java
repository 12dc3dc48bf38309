package dev.partita.monitoring.wire;

import dev.partita.engine.router.ServerIdentity;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.util.Map;

/**
 * GetCallerIdentity of the Security Token Service: Terraform and scripts ask it for the account.
 * Whoever may send requests is the account itself.
 *
 * @deprecated The server uses {@code access.sts.TokenService} in every mode. This class remains for
 *     programs that construct a {@link ServiceHandler} with it.
 */
@Deprecated
public record CallerIdentity(ServerIdentity identity) implements ServiceHandler.Service {
  @Override
  public Map<String, ?> execute(String operation, Parameters parameters) {
    if (!operation.equals("GetCallerIdentity")) {
      throw new ServiceException(
          Kind.UNKNOWN_OPERATION,
          "Could not find operation " + operation + " for version 2011-06-15");
    }
    String account = identity.accountId();
    return Map.of(
        "Arn", "arn:aws:iam::" + account + ":root", "UserId", account, "Account", account);
  }
}
