package dev.partita.model.permission;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The source of a point-in-time restore, which may be outside this region's catalog.
 *
 * @param policy the document of its resource policy
 * @param sharesIdentities whether the names in that policy are this server's; otherwise the policy
 *     can only deny
 * @param keepsPolicy whether the restored table gets that policy
 */
public record SourceTable(
    String arn,
    Map<String, String> tags,
    @Nullable String policy,
    boolean sharesIdentities,
    boolean keepsPolicy) {}
