package dev.partita.backup.transfer.imports;

import dev.partita.backup.transfer.JobState;
import dev.partita.backup.transfer.TransferJob;
import dev.partita.backup.transfer.load.LoadProgress;

/**
 * The stored state of an import.
 *
 * @param tableItems the number of items in the table at the checkpoint
 */
record ImportJob(JobState state, ImportRequest request, LoadProgress progress, long tableItems)
    implements TransferJob {}
