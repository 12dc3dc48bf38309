package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Unknown;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Why a node doubts its clock. A node that does not doubt it reports none.
 *
 * @param problems one sentence for each, without a full stop
 * @param machineAheadMillis how far the machine's clock is ahead of the confirmed time; negative if
 *     it is behind
 * @param deletionResumesInSeconds null unless deletion by age is paused and resumes by itself
 */
public record ClockStatus(
    List<String> problems,
    long machineAheadMillis,
    @Nullable Long deletionResumesInSeconds,
    @Unknown Map<String, Object> unknown)
    implements JsonRecord {}
