package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;

/**
 * The response of {@code confirm-clock}.
 *
 * @param confirmedTime in ISO 8601
 */
public record ClockConfirmation(String confirmedTime) implements JsonRecord {}
