package dev.partita.client;

/** The two services of the API. Each has an endpoint of its own at AWS. */
public enum Service {
  /** Tables and items. */
  DYNAMODB("DynamoDB_20120810."),
  /** Streams of tables. */
  STREAMS("DynamoDBStreams_20120810.");

  private final String prefix;

  Service(String prefix) {
    this.prefix = prefix;
  }

  /** The value of {@code X-Amz-Target} for an operation. */
  public String target(String operation) {
    return prefix + operation;
  }
}
