package dev.partita.model.api;

/** A stream in the response of ListStreams. */
public record StreamSummary(String streamArn, String tableName, String streamLabel) {}
