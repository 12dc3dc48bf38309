package dev.partita.backup.transfer.load;

import dev.partita.backup.transfer.FileFormat;
import dev.partita.backup.transfer.S3Location;
import dev.partita.itemfile.Compression;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.Objects;

/** The objects that a job reads, and their format. */
public record LoadInput(S3Location source, FileFormat format, Compression compression) {
  /** Claims InputFormat and InputCompressionType. */
  public static StructureBinding<LoadInput> bind(Slots slots, StructureBinding<S3Location> source) {
    Slot<FileFormat> format = slots.enumeration("InputFormat", FileFormat.values());
    Slot<Compression> compression = slots.enumeration("InputCompressionType", Compression.values());
    return input ->
        new LoadInput(
            source.bind(input),
            format.require(input),
            Objects.requireNonNullElse(compression.get(input), Compression.NONE));
  }
}
