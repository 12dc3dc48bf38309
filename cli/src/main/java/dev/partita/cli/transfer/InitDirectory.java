package dev.partita.cli.transfer;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Printable;
import dev.partita.cli.transfer.items.FileName;
import dev.partita.cli.transfer.items.ItemFile;
import dev.partita.cli.transfer.schema.Deployment;
import dev.partita.cli.transfer.schema.Project;
import dev.partita.cli.transfer.schema.SchemaFile;
import dev.partita.cli.transfer.schema.TableSchema;
import dev.partita.client.ApiClient;
import dev.partita.client.ApiException;
import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.client.bulk.PatientClient;
import dev.partita.client.bulk.Tables;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The directory of {@code partita start --init}: schemas and items for tables that are missing.
 *
 * <p>A table is created with the tag {@value #UNFINISHED_TAG}, which is removed after its last
 * item. So a table is never without the tag while it is incomplete, whenever the process dies, and
 * the next run fills it again.
 *
 * <p>In a cluster the tag names the node that created the table. Only that node fills it, and the
 * others wait: a second loader would overwrite what clients write once the first is ready.
 */
public final class InitDirectory {
  static final String UNFINISHED_TAG = "partita:init";

  private static final String UNFINISHED = "unfinished";
  private static final String ON_NODE = UNFINISHED + " on ";
  private static final long POLL_MILLIS = 100;
  private static final int PARALLEL = 2;
  private static final Set<String> TEMPLATES = Set.of("yaml", "yml", "template", "tfstate");

  private final Map<String, TableSchema> schemas = new LinkedHashMap<>();
  private final Map<String, List<ItemSource>> items = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final Project project;

  /** In the order in which they are written. */
  private final List<Seed> seeds = new ArrayList<>();

  private final List<Path> unread = new ArrayList<>();

  /**
   * A file of items.
   *
   * @param name of its table
   * @param mayHaveSuffix whether the name is a file's, such as {@code orders.2026}
   */
  private record Seed(String name, boolean mayHaveSuffix, ItemSource source) {}

  private InitDirectory(Project.Options options) {
    this.project = new Project(options, notes::add);
  }

  /** Like {@link #read(Path, String, String)}, for the default region and account. */
  public static InitDirectory read(Path directory) throws IOException {
    return read(directory, "us-east-1", "000000000000");
  }

  /**
   * Reads the schemas and assigns the item files to tables. Needs no server.
   *
   * @param region of the server, for templates
   * @param account of the server, for templates
   * @throws IOException if a file is unreadable or invalid; the message is for the user
   */
  public static InitDirectory read(Path directory, String region, String account)
      throws IOException {
    return read(List.of(directory), region, account, Map.of(), Map.of());
  }

  /**
   * Like {@link #read(Path, String, String)}, for several directories, cloud assemblies and files.
   *
   * @param parameters values for the templates' references
   * @param tableNames names for the templates' tables, by logical id or path
   */
  public static InitDirectory read(
      List<Path> sources,
      String region,
      String account,
      Map<String, String> parameters,
      Map<String, String> tableNames)
      throws IOException {
    Deployment deployment = new Deployment(region, () -> Optional.of(account));
    InitDirectory init =
        new InitDirectory(
            new Project.Options(null, parameters, tableNames, deployment, System.getenv()));
    try {
      List<Path> entries = new ArrayList<>();
      for (Path source : sources) {
        boolean isOne = Files.isRegularFile(source) || Project.isAssembly(source);
        entries.addAll(isOne ? List.of(source) : DumpDirectory.list(source));
      }
      init.add(entries);
    } catch (IOException failed) {
      throw new IOException(FileErrors.message(failed), failed);
    }
    if (init.schemas.isEmpty()) {
      sources.forEach(source -> init.notes.add(source + " has no tables"));
    }
    return init;
  }

  private void add(List<Path> entries) throws IOException {
    Set<Path> done = addTemplates(entries);
    for (Path entry : entries) {
      Path absolute = Project.absolute(entry);
      if (done.contains(absolute)) {
        continue;
      }
      if (done.stream().anyMatch(file -> file.startsWith(absolute))) {
        notes.add("skipped the files in " + entry + " that no template includes");
      } else if (Files.isDirectory(entry)) {
        addDirectory(entry);
      } else {
        addFile(entry);
      }
    }
    for (Seed seed : seeds) {
      String table = seed.mayHaveSuffix ? tableFor(seed.name) : seed.name;
      if (!schemas.containsKey(table)) {
        throw new IOException(
            ("%s has items for table %s, which no schema defines; the tables are %s. To read only a"
                    + " template, give that file to --init")
                .formatted(seed.source.file(), table, schemas.keySet()));
      }
      items.computeIfAbsent(table, _ -> new ArrayList<>()).add(seed.source);
    }
    for (Path file : unread) {
      if (StrayFiles.mayHoldData(file, schemas.keySet())) {
        throw new IOException(
            file
                + " may hold items or tables, but its extension is not read; save it as .csv,"
                + " .json or .yaml, or move it out of the directory");
      }
      notes.add("skipped " + file + ": neither a schema nor items, by its extension");
    }
    project.finish();
  }

  /**
   * Reads the templates first, because the files that they include or nest are neither schemas nor
   * items of their own. Returns the absolute paths of all that was read.
   */
  private Set<Path> addTemplates(List<Path> entries) throws IOException {
    for (Path entry : entries) {
      if (Files.isRegularFile(entry)
          && DumpDirectory.name(entry).matches("(?i).*\\.ya?ml|serverless\\.json")
          && SchemaFile.isServerless(entry)) {
        addSchemas(List.of(entry));
      }
    }
    Set<Path> done = project.files();
    List<Path> templates = new ArrayList<>();
    for (Path entry : entries) {
      if (DumpDirectory.name(entry).matches("samconfig\\.ya?ml")) {
        done.add(Project.absolute(entry)); // It is read with the template beside it.
      } else if (!done.contains(Project.absolute(entry)) && isTemplate(entry)) {
        templates.add(entry);
        done.add(Project.absolute(entry));
      }
    }
    addSchemas(templates);
    done.addAll(project.files());
    return done;
  }

  private static boolean isTemplate(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      return Project.isAssembly(entry);
    }
    String extension = FileName.of(DumpDirectory.name(entry)).extension();
    if (SchemaFile.skipsTerraform(entry)) {
      return false;
    }
    if (!extension.equals("json")) {
      return TEMPLATES.contains(extension);
    }
    try (TextReader text = TextReader.open(entry, null)) {
      return SchemaFile.isTemplate(text.peek());
    }
  }

  private void addDirectory(Path directory) throws IOException {
    ExportFolder export = ExportFolder.find(directory);
    List<ItemSource> files =
        export != null ? export.sources() : DumpDirectory.items(directory, notes::add);
    String table = DumpDirectory.name(directory);
    List<Path> schemaFiles = DumpDirectory.schemas(directory);
    if (files.isEmpty() && schemaFiles.isEmpty()) {
      notes.add("skipped " + directory + ": it has neither a schema nor items");
    }
    for (Path schema : schemaFiles) {
      List<TableSchema> defined = addSchemas(List.of(schema));
      table = defined.size() == 1 ? defined.getFirst().name() : table;
    }
    for (ItemSource file : files) {
      Set<String> tables = file.isListed() ? Set.of() : namedTables(file.file());
      for (String name : tables.size() > 1 ? tables : Set.of(table)) {
        seeds.add(new Seed(name, /* mayHaveSuffix= */ false, file));
      }
    }
  }

  private void addFile(Path file) throws IOException {
    FileName name = FileName.of(DumpDirectory.name(file));
    if (SchemaFile.skipsTerraform(file)) {
      notes.add("skipped " + file + ": it has no table");
      return;
    }
    if (!name.isItems()) {
      unread.add(file);
      return;
    }
    boolean isSchema = false;
    if (name.extension().contains("json")) {
      try (TextReader text = TextReader.open(file, null)) {
        isSchema = name.stem().matches("(.+\\.)?schema") || SchemaFile.definesTables(text.peek());
      }
    }
    Set<String> tables = namedTables(file);
    for (String table : tables) {
      seeds.add(new Seed(table, /* mayHaveSuffix= */ false, new ItemSource(file)));
    }
    if (isSchema) {
      addSchemas(List.of(file));
    } else if (tables.isEmpty()) {
      seeds.add(new Seed(name.stem(), /* mayHaveSuffix= */ true, new ItemSource(file)));
    }
  }

  private static Set<String> namedTables(Path file) throws IOException {
    if (!FileName.of(DumpDirectory.name(file)).extension().contains("json")) {
      return Set.of();
    }
    try (TextReader text = TextReader.open(file, null)) {
      return ItemFile.namedTables(text);
    }
  }

  private List<TableSchema> addSchemas(List<Path> sources) throws IOException {
    List<TableSchema> added = new ArrayList<>();
    for (Map.Entry<Path, List<TableSchema>> source : project.read(sources).entrySet()) {
      if (source.getValue().isEmpty()) {
        notes.add(source.getKey() + " defines no table");
      }
      for (TableSchema schema : source.getValue()) {
        if (schemas.put(schema.name(), schema) != null) {
          throw new IOException(source.getKey() + ": table " + schema.name() + " is defined twice");
        }
        added.add(schema);
      }
    }
    return added;
  }

  /** The table for a file such as {@code orders.csv} or {@code orders.2026.csv}. */
  private String tableFor(String name) {
    return schemas.keySet().stream()
        .filter(table -> name.equals(table) || name.startsWith(table + "."))
        .max(Comparator.comparingInt(String::length))
        .orElse(name);
  }

  /**
   * Creates and fills the tables that are missing or unfinished.
   *
   * @param endpoint of the server
   * @param out receives a line for each table and each failed record
   * @throws IOException if a table is left unfinished; the message is for the user
   */
  public void apply(URI endpoint, PrintWriter out) throws IOException, InterruptedException {
    apply(new ApiClient(new Endpoint(endpoint, "us-east-1", Optional.empty())), out);
  }

  /** Like {@link #apply(URI, PrintWriter)}, through this client. */
  public void apply(ApiClient once, PrintWriter out) throws IOException, InterruptedException {
    apply(once, null, out);
  }

  /**
   * Like {@link #apply(ApiClient, PrintWriter)}. In a cluster, waits without a time limit for a
   * quorum and for the tables that other nodes fill.
   *
   * @param node this node's name; null on a single server
   */
  public void apply(ApiClient once, @Nullable String node, PrintWriter out)
      throws IOException, InterruptedException {
    PatientClient client = new PatientClient(once, RandomSource.SYSTEM);
    Consumer<String> report = line -> out.println(Printable.line("init: " + line));
    TableMaker maker = new TableMaker(client, report);
    notes.forEach(report);
    if (node != null) {
      awaitCluster(maker, report);
    }
    for (TableSchema schema : schemas.values()) {
      JsonTree existing = new Tables(client).find(schema.name());
      if (existing.isThere()) {
        TableMaker.requireShape(schema, existing);
      }
    }
    String own = node == null ? UNFINISHED : ON_NODE + node;
    Deque<TableSchema> pending = new ArrayDeque<>(schemas.values());
    Set<String> awaited = new HashSet<>();
    while (!pending.isEmpty()) {
      TableSchema schema = pending.remove();
      String table = schema.name();
      if (!maker.exists(table)) {
        new Tables(client).create(unfinished(schema, own));
      }
      JsonTree described;
      String tag;
      try {
        described = client.describe(table);
        tag = unfinishedTag(client, described);
      } catch (ApiException refused) {
        if (!awaited.contains(table) || !refused.type().equals("ResourceNotFoundException")) {
          throw refused;
        }
        // An operator has deleted the table of a lost node, so it must be created again.
        pending.add(schema);
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        continue;
      }
      if (tag == null) {
        maker.keep(schema, described);
      } else if (node == null || tag.equals(own) || !tag.startsWith(ON_NODE)) {
        finish(schema, described, client, report, out);
      } else {
        if (awaited.add(table)) {
          report.accept("waiting for table " + table + ", which is " + tag);
          out.flush();
        }
        pending.add(schema);
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
    out.flush();
  }

  /**
   * Waits until this node's list of tables is current: a stale one can have a tag that is long
   * removed. A node catches up with the metadata leader before it reports a table as missing.
   */
  private static void awaitCluster(TableMaker maker, Consumer<String> report)
      throws IOException, InterruptedException {
    while (true) {
      try {
        maker.exists("absent-" + UUID.randomUUID());
        return;
      } catch (ApiException refused) {
        if (!refused.isTransient()) {
          throw refused;
        }
        report.accept("waiting for a quorum of the cluster");
      }
    }
  }

  /** Configures and fills a table, then removes its tag. */
  private void finish(
      TableSchema schema,
      JsonTree described,
      PatientClient client,
      Consumer<String> report,
      PrintWriter out)
      throws IOException, InterruptedException {
    String table = schema.name();
    TableMaker.requireShape(schema, described);
    new TableMaker(client, report).configure(schema);
    long writeUnits =
        described.get("ProvisionedThroughput").get("WriteCapacityUnits").number().longValue();
    if (writeUnits > 0 && items.containsKey(table)) {
      report.accept(
          "filling table %s; enforced capacity would limit it to %d write units per second"
              .formatted(table, writeUnits));
    }
    report.accept("table " + table + " filled: " + fill(client, table, out));
    JsonTree untag =
        new JsonTree(
            Map.of("ResourceArn", described.get("TableArn"), "TagKeys", List.of(UNFINISHED_TAG)));
    // Its response has no body, which the usual parser rejects.
    client.send("UntagResource", untag.json().getBytes(StandardCharsets.UTF_8), body -> body);
  }

  private static JsonTree unfinished(TableSchema schema, String tag) {
    List<Object> tags = new ArrayList<>(schema.request().get("Tags").elements());
    tags.add(Map.of("Key", UNFINISHED_TAG, "Value", tag));
    Map<String, Object> request = new LinkedHashMap<>(schema.request().members());
    request.put("Tags", tags);
    return new JsonTree(request);
  }

  /** The value of the tag {@value #UNFINISHED_TAG}; null if the table is finished. */
  private static @Nullable String unfinishedTag(PatientClient client, JsonTree described)
      throws IOException, InterruptedException {
    return new TableExtras(client, described)
        .tags().stream()
            .filter(tag -> tag.get("Key").is(UNFINISHED_TAG))
            .map(tag -> tag.get("Value").text())
            .findFirst()
            .orElse(null);
  }

  private TransferProgress fill(PatientClient client, String table, PrintWriter out)
      throws IOException, InterruptedException {
    TransferProgress progress = new TransferProgress(out, Surroundings.NONE, Clock.SYSTEM);
    TableImport writer = new TableImport(client, table, PARALLEL, progress);
    String consequence =
        "; table " + table + " is unfinished and is filled again at the next start";
    try {
      writer.run(
          items.getOrDefault(table, List.of()),
          null,
          ItemFile.Options.DETECT,
          TableImport.Start.BEGINNING);
    } catch (IOException failed) {
      throw new IOException(FileErrors.message(failed) + consequence, failed);
    }
    if (writer.failedLines() > 0) {
      throw new IOException(writer.failedLines() + " records failed" + consequence);
    }
    return progress;
  }
}
