package dev.partita.engine.metadata;

import dev.partita.engine.task.Owner;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Owns tasks while this node leads the metadata group. */
final class MetadataOwner implements Owner<MetadataLeadership> {
  private final TableCatalog catalog;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  MetadataOwner(TableCatalog catalog) {
    this.catalog = catalog;
  }

  @Override
  public @Nullable MetadataLeadership current() {
    MetadataLeadership latest = new MetadataLeadership(catalog);
    return latest.isOver() ? null : latest;
  }

  @Override
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  @Override
  public void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  void changed() {
    listeners.forEach(Runnable::run);
  }
}
