package dev.partita.iam;

/**
 * One action on one resource.
 *
 * @param action such as {@code dynamodb:GetItem}
 * @param resource the canonical ARN, or {@code *} for an action without a resource
 */
public record AccessRequest(String action, String resource, ConditionKeys keys) {}
