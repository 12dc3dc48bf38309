package dev.partita.triggers;

import dev.partita.base.Bytes;
import java.time.Instant;

/**
 * One change of one item.
 *
 * @param eventId identifies the change; the same in every delivery, so it can be used to detect
 *     duplicates
 * @param eventName the kind of change
 * @param sequenceNumber the position in the shard, as decimal digits
 * @param createdAt when the change was made, with a precision of about a second
 * @param json the whole record in the format that a Lambda function receives, in UTF-8; its member
 *     {@code dynamodb} contains {@code Keys}, {@code NewImage} and {@code OldImage}
 */
public record StreamRecord(
    String eventId, EventName eventName, String sequenceNumber, Instant createdAt, Bytes json) {}
