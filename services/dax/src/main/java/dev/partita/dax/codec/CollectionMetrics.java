package dev.partita.dax.codec;

import dev.partita.dax.cbor.CborWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes ItemCollectionMetrics. */
public final class CollectionMetrics {
  private CollectionMetrics() {}

  /** Writes those of one item collection. */
  public static void write(CborWriter out, Json metrics) {
    CborWriter content = new CborWriter();
    CborItem.of(metrics.get("ItemCollectionKey")).values().values().forEach(content::raw);
    metrics.get("SizeEstimateRangeGB").elements().forEach(size -> content.floating(size.number()));
    out.bytes(content);
  }

  /** Writes a map from table names to the metrics in these responses. */
  public static void writeByTable(CborWriter out, List<Json> responses) {
    Map<String, List<Json>> tables = new LinkedHashMap<>();
    for (Json response : responses) {
      for (Map.Entry<String, Json> table :
          response.get("ItemCollectionMetrics").members().entrySet()) {
        tables
            .computeIfAbsent(table.getKey(), _ -> new ArrayList<>())
            .addAll(table.getValue().elements());
      }
    }
    out.map(tables.size());
    tables.forEach((table, metrics) -> {
      out.text(table).array(metrics.size());
      metrics.forEach(one -> write(out, one));
    });
  }
}
