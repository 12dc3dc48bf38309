package dev.partita.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessFileTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void aKilledProcessIsGoneBeforeItIsReaped(@TempDir Path directory) throws Exception {
    Process parent = new ProcessBuilder("sh", "-c", "sleep 300 & echo $!; exec sleep 300").start();
    try {
      ProcessHandle child =
          ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
      while (!Files.readString(Path.of("/proc/" + parent.pid() + "/comm")).startsWith("sleep")) {
        Thread.sleep(10);
      }
      ProcessFile file = new ProcessFile(directory.resolve("process"));
      file.write(child);
      assertTrue(file.find().isPresent());
      child.destroyForcibly();
      while (file.find().isPresent()) {
        Thread.sleep(10);
      }
      assertTrue(Files.exists(Path.of("/proc/" + child.pid())), "the process is not reaped");
    } finally {
      parent.destroyForcibly();
    }
  }
}
