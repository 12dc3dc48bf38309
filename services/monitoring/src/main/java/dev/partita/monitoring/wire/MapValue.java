package dev.partita.monitoring.wire;

import dev.partita.http.query.QueryXml;
import java.util.Map;

/** A map in a response. The query protocol writes it differently from a structure. */
public record MapValue(Map<String, ?> entries) implements QueryXml.Entries {}
