package dev.partita.iam;

/** What a policy is attached to. This decides its grammar, its size limit and its effect. */
public enum PolicyKind {
  /** Attached to a user or role. */
  IDENTITY("identity-based policy", 10_240),
  /** Limits what the identity policies of a user or role can allow. */
  BOUNDARY("permissions boundary", 6_144),
  /** Limits one session of a role. */
  SESSION("session policy", 2_048),
  /** Attached to a table or stream. */
  RESOURCE("resource-based policy", 20_480),
  /** Attached to a role; says who may assume it. */
  TRUST("role trust policy", 4_096);

  private final String noun;
  private final int sizeMax;

  PolicyKind(String noun, int sizeMax) {
    this.noun = noun;
    this.sizeMax = sizeMax;
  }

  /** Its name in AWS's messages. */
  public String noun() {
    return noun;
  }

  /** The maximum number of characters, without white space. */
  public int sizeMax() {
    return sizeMax;
  }

  boolean hasPrincipals() {
    return this == RESOURCE || this == TRUST;
  }
}
