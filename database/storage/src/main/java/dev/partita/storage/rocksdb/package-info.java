/**
 * The key-value store on RocksDB, and checks of its files that RocksDB itself does not make. The
 * only package that imports {@code org.rocksdb}.
 *
 * <p>{@code server} opens stores and creates the shared memory here, and replication checks the
 * files of snapshots; everyone else uses {@code dev.partita.storage}. Invariants: every native
 * object is closed after its last use; no native call is made on a closed store; a store whose
 * write-ahead log is damaged before its end is not opened.
 */
@NullMarked
package dev.partita.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
