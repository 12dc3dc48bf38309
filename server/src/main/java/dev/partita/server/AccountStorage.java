package dev.partita.server;

import dev.partita.backup.pool.Pools;
import dev.partita.inspect.capture.InspectorPool;
import dev.partita.server.account.AccountLimits;
import dev.partita.server.account.RemovedTables;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.heap.HeapVolume;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where an account keeps what other databases keep in their data directory.
 *
 * @param space admits the writes of all accounts
 * @param reads shared by all accounts
 * @param pools the threads of backups, shared likewise
 * @param archive the folder of its backups; created with the first
 * @param inspectors shared by all accounts; null without {@code inspect}
 */
record AccountStorage(
    HeapVolume volume,
    DiskSpace space,
    AccountLimits limits,
    RegionReads reads,
    Pools pools,
    SharedHeap heap,
    Path archive,
    RemovedTables removedTables,
    @Nullable InspectorPool inspectors) {}
