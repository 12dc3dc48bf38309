package dev.partita.cli.transfer;

import dev.partita.itemfile.FileRecord;
import dev.partita.itemfile.RecordReader;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The items of a file in one of the formats of ImportTable. */
final class RecordSource implements ItemSource {
  private final RecordReader reader;
  private @Nullable FileRecord record;
  private long number;

  RecordSource(RecordReader reader) {
    this.reader = reader;
  }

  @Override
  public boolean advance() throws IOException {
    record = reader.next();
    number++;
    return record != null;
  }

  @Override
  public String unit() {
    return "record";
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public ItemLine item() throws IOException {
    return switch (Objects.requireNonNull(record)) {
      case FileRecord.Put put -> new ItemLine(number, put.itemJson());
      case FileRecord.Invalid(String message) -> throw new IOException(message);
    };
  }
}
