package dev.partita.model.api;

/** How capacity is billed. */
public enum BillingMode {
  PROVISIONED,
  PAY_PER_REQUEST
}
