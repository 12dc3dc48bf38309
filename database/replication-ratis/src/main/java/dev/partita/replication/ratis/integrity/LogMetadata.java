package dev.partita.replication.ratis.integrity;

import dev.partita.replication.ratis.integrity.ReplicaRecord.Vote;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.Directories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/** Reads and writes Ratis's vote and configuration files. Write only while the log is closed. */
public final class LogMetadata {
  private static final int BYTES_MAX = 1 << 20;
  private static final Pattern CANDIDATE = Pattern.compile("[A-Za-z0-9._#-]{0,80}");

  private final Path files;
  private final Path vote;
  private final Path configuration;

  /** The files of the log in {@code directory}. */
  public LogMetadata(Path directory) {
    files = directory.resolve("current");
    vote = files.resolve("raft-meta");
    configuration = files.resolve("raft-meta.conf");
  }

  /** A log entry that contains a configuration. */
  public static LogEntryProto entry(TermIndex at, RaftConfigurationProto members) {
    return LogEntryProto.newBuilder()
        .setTerm(at.getTerm())
        .setIndex(at.getIndex())
        .setConfigurationEntry(members)
        .build();
  }

  private static byte[] read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(BYTES_MAX);
    } catch (NoSuchFileException missing) {
      return new byte[0];
    }
  }

  /** Null if the file is missing or malformed; a full disk leaves it empty. */
  @Nullable Vote vote() throws IOException {
    try {
      Properties fields = new Properties();
      fields.load(new ByteArrayInputStream(read(vote)));
      String candidate = fields.getProperty("votedFor");
      return candidate == null || !CANDIDATE.matcher(candidate).matches()
          ? null
          : new Vote(Long.parseLong(fields.getProperty("term", "")), candidate);
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  void setVote(Vote next) throws IOException {
    Directories.createDurably(files);
    String text = "term=" + next.term() + "\nvotedFor=" + next.candidate() + "\n";
    ChecksummedFile.replace(vote, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Null if the file is missing or malformed. */
  @Nullable LogEntryProto configuration() throws IOException {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(read(configuration));
      return entry.getConfigurationEntry().getPeersCount() == 0 ? null : entry;
    } catch (InvalidProtocolBufferException malformed) {
      return null;
    }
  }

  /** Replaces the stored configuration; null removes it. */
  public void setConfiguration(@Nullable LogEntryProto entry) throws IOException {
    if (entry == null) {
      Files.deleteIfExists(configuration);
    } else {
      Directories.createDurably(files);
      ChecksummedFile.replace(configuration, entry.toByteArray());
    }
  }
}
