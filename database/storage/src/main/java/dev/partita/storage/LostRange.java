package dev.partita.storage;

/**
 * A part of a data file that could not be read.
 *
 * @param file the path of the file
 * @param olderValues how many values from other files may be older than the lost ones
 */
public record LostRange(String file, DamagedRange range, long olderValues) {}
