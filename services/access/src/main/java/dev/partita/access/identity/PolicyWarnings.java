package dev.partita.access.identity;

import dev.partita.iam.Policy;
import dev.partita.iam.PolicyException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds condition keys that no request has here, so that a policy may act unlike on AWS. */
public final class PolicyWarnings {
  private static final int WARNINGS_MAX = 20;

  /** In lower case; those with a slash are followed by the name of a tag. */
  private static final Set<String> SUPPLIED =
      Set.of(
          """
          aws:calledvia aws:calledviafirst aws:calledvialast aws:currenttime aws:epochtime
          aws:multifactorauthpresent aws:principalaccount aws:principalarn aws:principalisawsservice
          aws:principaltag/ aws:principaltype aws:requestedregion aws:requesttag/
          aws:resourceaccount aws:resourcetag/ aws:securetransport aws:sourceidentity aws:sourceip
          aws:tagkeys aws:tokenissuetime aws:useragent aws:userid aws:username aws:viaawsservice
          application-autoscaling:scalable-dimension application-autoscaling:service-namespace
          cloudwatch:alarmactions dax:enclosingoperation dynamodb:attributes
          dynamodb:enclosingoperation dynamodb:firstpartitionkeyvalues
          dynamodb:fourthpartitionkeyvalues dynamodb:fulltablescan dynamodb:leadingkeys
          dynamodb:returnconsumedcapacity dynamodb:returnvalues dynamodb:secondpartitionkeyvalues
          dynamodb:select dynamodb:thirdpartitionkeyvalues iam:resourcetag/ s3:prefix
          s3:resourceaccount s3:x-amz-server-side-encryption
          s3:x-amz-server-side-encryption-aws-kms-key-id sts:externalid sts:rolesessionname
          sts:sourceidentity sts:transitivetagkeys
          """
              .strip()
              .split("\\s+", -1));

  private PolicyWarnings() {}

  /**
   * Checks a new policy that will be enforced.
   *
   * @throws PolicyException if such a key widens access
   */
  public static Policy failingClosed(Policy policy) {
    List<String> keys = wideningKeys(policy);
    if (!keys.isEmpty()) {
      throw new PolicyException(
          "Partita never supplies the condition key "
              + PolicyException.quote(keys.getFirst())
              + ", so the policy would allow more than it says. Correct the key or remove its use");
    }
    return policy;
  }

  static List<String> wideningKeys(Policy policy) {
    return policy.wideningKeys(key -> !isSupplied(key));
  }

  /** One line for each such key of a policy that was just parsed. */
  public static List<String> of(Policy policy) {
    return policy.conditionKeys().stream()
        .filter(key -> !isSupplied(key.toLowerCase(Locale.ROOT)))
        .limit(WARNINGS_MAX)
        .map(key ->
            "Partita never supplies the condition key "
                + PolicyException.quote(key)
                + ": ForAllValues, IfExists and negated operators always hold for it, and other"
                + " comparisons never do")
        .toList();
  }

  private static boolean isSupplied(String key) {
    int slash = key.indexOf('/');
    return SUPPLIED.contains(slash < 0 ? key : key.substring(0, slash + 1));
  }
}
