package dev.partita.model.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The attributes that an index contains in addition to the keys of the table and of the index. */
public record IndexProjection(
    @Nullable ProjectionType projectionType, @Nullable List<String> nonKeyAttributes) {}
