package dev.partita.junit;

/** The server is bundled after the tests, so they run it from their own class path. */
final class ServerClassPath {
  private ServerClassPath() {}

  static void use() {
    System.setProperty("partita.server.classpath", System.getProperty("java.class.path"));
  }
}
