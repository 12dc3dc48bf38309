package dev.partita.access.resource;

import dev.partita.iam.Policy;
import dev.partita.model.api.RequestContext;
import java.util.Map;

/** What the checks of a new resource policy need to know about principals. */
public interface PolicyAuthors {
  /** Whether this is a test server in mode {@code open}, which takes policies written for AWS. */
  boolean isOpenForTests();

  /** Whether a policy may name this user or role of the account. */
  boolean exists(String arn);

  /** Whether policies apply to nobody although the operator has not chosen that. */
  boolean isOpenByDefault();

  /** Whether the caller could put another policy on a resource once it has {@code policy}. */
  boolean mayReplace(RequestContext context, String arn, Map<String, String> tags, Policy policy);
}
