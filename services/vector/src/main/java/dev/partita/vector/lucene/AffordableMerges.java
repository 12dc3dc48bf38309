package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/**
 * Postpones the merges that would fill the disk. It also starts only one large merge at a time, so
 * that a thread remains for the small segments of new rows.
 */
final class AffordableMerges extends FilterMergePolicy {
  private static final int LARGE_ROWS = 100_000;

  /** A merge writes its vectors twice: to a temporary file and to the new segment. */
  private static final int WRITTEN_PER_BYTE = 2;

  private final LongSupplier spareBytes;

  AffordableMerges(MergePolicy policy, LongSupplier spareBytes) {
    super(policy);
    this.spareBytes = spareBytes;
  }

  @Override
  public @Nullable MergeSpecification findMerges(
      MergeTrigger trigger, SegmentInfos segments, MergeContext context) throws IOException {
    return affordable(super.findMerges(trigger, segments, context), context);
  }

  @Override
  public @Nullable MergeSpecification findForcedMerges(
      SegmentInfos segments,
      int countMax,
      Map<SegmentCommitInfo, Boolean> toMerge,
      MergeContext context)
      throws IOException {
    return affordable(super.findForcedMerges(segments, countMax, toMerge, context), context);
  }

  private @Nullable MergeSpecification affordable(
      @Nullable MergeSpecification wanted, MergeContext context) throws IOException {
    if (wanted == null) {
      return null;
    }
    long spare = spareBytes.getAsLong() - writtenBytes(context.getMergingSegments());
    boolean hasLarge = isLarge(context.getMergingSegments());
    MergeSpecification chosen = new MergeSpecification();
    for (OneMerge merge : wanted.merges) {
      long bytes = writtenBytes(merge.segments);
      if (bytes <= spare && !(hasLarge && isLarge(merge.segments))) {
        chosen.add(merge);
        spare -= bytes;
        hasLarge |= isLarge(merge.segments);
      }
    }
    return chosen.merges.isEmpty() ? null : chosen;
  }

  private static boolean isLarge(Collection<SegmentCommitInfo> segments) {
    return segments.stream().mapToLong(segment -> segment.info.maxDoc()).sum() >= LARGE_ROWS;
  }

  private static long writtenBytes(Collection<SegmentCommitInfo> segments) throws IOException {
    long bytes = 0;
    for (SegmentCommitInfo segment : segments) {
      bytes += WRITTEN_PER_BYTE * segment.sizeInBytes();
    }
    return bytes;
  }
}
