package dev.partita.access.authorization;

import dev.partita.access.authorization.Checks.Check;
import dev.partita.access.resource.ResourceArn;
import dev.partita.base.arn.Arn;
import dev.partita.base.arn.ResourcePath;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.iam.ConditionKeys;
import dev.partita.model.ErrorTexts;
import dev.partita.model.api.ApiException;
import dev.partita.protocol.SentMembers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The permissions that one request on tables, backups or settings needs. Source: AWS's service
 * authorization reference.
 */
final class ControlChecks {
  /** A restore needs these on the new table. */
  private static final List<String> RESTORE_ACTIONS =
      List.of("Scan", "Query", "GetItem", "PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem");

  private final Resources resources;
  private final String operation;
  private final SentMembers members;
  private final Checks checks;

  ControlChecks(Resources resources, String operation, SentMembers members, Checks checks) {
    this.resources = resources;
    this.operation = operation;
    this.members = members;
    this.checks = checks;
  }

  /**
   * Adds the checks. An operation without a rule adds none, and its caller must deny it.
   *
   * @throws ApiException if an ARN is malformed
   */
  void add() {
    switch (operation) {
      case "CreateBackup",
          "DeleteTable",
          "DescribeContinuousBackups",
          "DescribeContributorInsights",
          "DescribeKinesisStreamingDestination",
          "DescribeTable",
          "DescribeTableReplicaAutoScaling",
          "DescribeTimeToLive",
          "DisableKinesisStreamingDestination",
          "SearchVectors",
          "UpdateContinuousBackups",
          "UpdateContributorInsights",
          "UpdateKinesisStreamingDestination",
          "UpdateTableReplicaAutoScaling",
          "UpdateTimeToLive" ->
          own(resources.table(table(members, "TableName"), members.text("IndexName")));
      case "DescribeEndpoints", "DescribeLimits", "ListContributorInsights", "ListGlobalTables" ->
          own(Resource.bare("*"));
      case "CreateGlobalTable",
          "DescribeGlobalTable",
          "DescribeGlobalTableSettings",
          "UpdateGlobalTable",
          "UpdateGlobalTableSettings" ->
          legacyGlobalTable();
      case "DeleteResourcePolicy", "GetResourcePolicy", "PutResourcePolicy" ->
          own(byArn("ResourceArn", ResourceArn.invalidForPolicy(members.text("ResourceArn"))));
      case "ListTagsOfResource" -> own(byResourceArn());
      case "TagResource" -> checks.add(operation, byResourceArn(), requestTags());
      case "UntagResource" ->
          checks.add(operation, byResourceArn(), tagKeys(members.texts("TagKeys")));
      case "ListBulkOperations" -> own(Resource.bare(resources.bulkOperations()));
      case "StartBulkPutItems" -> startBulkPut();
      case "EnableKinesisStreamingDestination" -> enableKinesis();
      case "CreateTable" -> createTable();
      case "UpdateTable" -> updateTable();
      case "ListTables" -> own(unborn("*"));
      case "ListBackups" -> own(resources.listing(optionalTable(members, "TableName"), "backup"));
      case "ListExports", "ListImports" -> {
        String table = optionalTable(members, "TableArn");
        own(table == null ? unborn("*") : resources.table(table, null));
      }
      case "DeleteBackup", "DescribeBackup" -> own(backup());
      case "RestoreTableFromBackup" -> {
        restoreSource();
        checks.unlessDenied(operation, restoreTarget());
      }
      case "RestoreTableToPointInTime" -> restoreToPointInTime();
      case "ExportTableToPointInTime" -> own(resources.table(table(members, "TableArn"), null));
      case "ImportTable" ->
          own(unborn(table(members.structure("TableCreationParameters"), "TableName")));
      case "DescribeExport" -> own(byArn("ExportArn", "Invalid Export ARN"));
      case "DescribeImport" -> own(byArn("ImportArn", "Invalid Import ARN"));
      case "CancelBulkOperation", "DescribeBulkOperation" ->
          own(byArn("BulkOperationArn", "Invalid Bulk operation ARN"));
      default -> {}
    }
  }

  private void own(Resource resource) {
    checks.add(operation, resource);
  }

  /** A table that is about to be created. The policy of one that has its name does not count. */
  private Resource unborn(String table) {
    return Resource.bare(resources.identity().tableArn(table));
  }

  /** Earlier versions checked the operation's name on the table, and their policies stay valid. */
  private void startBulkPut() {
    Resource table = resources.table(table(members, "TableName"), null);
    Resource jobs = Resource.bare(resources.bulkOperations());
    Check earlier = new Check("dynamodb:" + operation, table, ConditionKeys.NONE, true);
    checks.add(new Check("dynamodb:StartBulkOperation", jobs, ConditionKeys.NONE, true, earlier));
    checks.add("BulkPutItems", table);
  }

  /** Source: AWS, "Using IAM policies for Amazon Kinesis Data Streams and Amazon DynamoDB". */
  private void enableKinesis() {
    own(resources.table(table(members, "TableName"), null));
    String text = members.text("StreamArn");
    Arn stream = text == null ? null : Arn.parse(text);
    if (text == null || stream == null) {
      throw ApiException.invalidValues("Invalid Kinesis stream ARN: " + text);
    }
    // An endpoint may find the stream by its name alone, so another spelling must not evade a Deny.
    Resource local = Resource.bare(resources.arn("kinesis", "stream/" + stream.resourceId()));
    for (String action : List.of("kinesis:PutRecords", "kinesis:DescribeStream")) {
      checks.add(new Check(action, Resource.bare(text), ConditionKeys.NONE, true));
      checks.add(new Check(action, local, ConditionKeys.NONE, false));
    }
    checks.add(new Check("kinesis:ListStreams", Resource.bare("*"), ConditionKeys.NONE, true));
  }

  private void createTable() {
    Resource table = unborn(table(members, "TableName"));
    ConditionKeys tags = requestTags();
    checks.add(operation, table, tags);
    if (!members.structures("Tags").isEmpty()) {
      checks.add("TagResource", table, tags);
    }
    if (members.text("ResourcePolicy") != null) {
      checks.add("PutResourcePolicy", table, tags);
    }
  }

  private void updateTable() {
    String name = table(members, "TableName");
    Resource table = resources.table(name, null);
    own(table);
    for (SentMembers update : members.structures("ReplicaUpdates")) {
      replica(name, table, update.structure("Create"), "CreateTable", "CreateTableReplica");
      replica(name, table, update.structure("Update"), "UpdateTable");
      replica(name, table, update.structure("Delete"), "DeleteTable", "DeleteTableReplica");
      replica(name, table, update.structure("Disassociate"), "DisassociateTableReplica");
    }
    for (SentMembers update : members.structures("GlobalTableWitnessUpdates")) {
      replica(name, table, update.structure("Create"), "CreateGlobalTableWitness");
      replica(name, table, update.structure("Delete"), "DeleteGlobalTableWitness");
    }
  }

  /** Actions on the table's ARN in another region, whose resource policy is not known here. */
  private void replica(
      String name, Resource table, @Nullable SentMembers change, String... actions) {
    String region = change == null ? null : change.text("RegionName");
    if (region == null) {
      return;
    }
    ServerIdentity own = resources.identity();
    String arn = new ServerIdentity(region, own.accountId()).tableArn(name);
    Resource replica = region.equals(own.region()) ? table : new Resource(arn, table.tags(), null);
    ConditionKeys keys = ConditionKeys.of(Map.of("aws:RequestedRegion", List.of(region)));
    for (String action : actions) {
      checks.add(action, replica, keys);
    }
  }

  private void legacyGlobalTable() {
    String name = table(members, "GlobalTableName");
    String account = resources.identity().accountId();
    own(Resource.bare("arn:aws:dynamodb::" + account + ":global-table/" + name));
    if (!operation.startsWith("Describe")) {
      own(resources.table(name, null));
    }
  }

  /**
   * Regions share the object store, so the ARN's region counts here. The operation restores only an
   * archive whose table has exactly this ARN.
   */
  private void restoreSource() {
    String text = members.text("BackupArn");
    Arn arn = text == null ? null : Arn.parse(text);
    ResourcePath source = arn == null ? null : arn.path();
    if (arn == null || source == null || !isRestoreSource(arn, source)) {
      throw ApiException.validation("Invalid Backup ARN");
    }
    checks.sent(arn.toString());
    String name = Objects.requireNonNull(source.table());
    ServerIdentity own = resources.identity();
    ServerIdentity origin = new ServerIdentity(arn.region(), own.accountId());
    own(Resource.bare(origin.tableArn(name) + "/backup/" + source.id()));
    if (source.is(ResourcePath.ARCHIVE)) {
      // The archive may be one for point-in-time recovery.
      checks.add(
          "RestoreTableToPointInTime",
          origin.equals(own) ? resources.table(name, null) : Resource.bare(origin.tableArn(name)));
    }
  }

  /** A backup, or an archive at a time as partita backup restore names it. */
  private static boolean isRestoreSource(Arn arn, ResourcePath path) {
    return !arn.partition().isEmpty()
        && !arn.region().isEmpty()
        && !arn.account().isEmpty()
        && (path.is(ResourcePath.BACKUP)
            || (path.is(ResourcePath.ARCHIVE) && path.qualifier().matches("[0-9]+(-all)?")));
  }

  private void restoreToPointInTime() {
    restoreTarget();
    for (String member : List.of("SourceTableName", "SourceTableArn")) {
      String source = optionalTable(members, member);
      if (source != null && !(member.equals("SourceTableArn") && namesAnotherRegion(member))) {
        own(resources.table(source, null));
      }
    }
  }

  /** The operation finds such a source and authorizes it by {@link TableAccess#checkSource}. */
  private boolean namesAnotherRegion(String member) {
    Arn arn = Arn.parse(String.valueOf(members.text(member)));
    return arn != null && !arn.region().equals(resources.identity().region());
  }

  private Resource restoreTarget() {
    Resource target = unborn(table(members, "TargetTableName"));
    RESTORE_ACTIONS.forEach(action -> checks.add(action, target));
    return target;
  }

  private ConditionKeys requestTags() {
    Map<String, String> tags = new LinkedHashMap<>();
    for (SentMembers tag : members.structures("Tags")) {
      String key = tag.text("Key");
      String value = tag.text("Value");
      if (key != null) {
        tags.put(key, value == null ? "" : value);
      }
    }
    return tagKeys(List.copyOf(tags.keySet())).or(ConditionKeys.ofTags("aws:requesttag/", tags));
  }

  private static ConditionKeys tagKeys(List<String> keys) {
    return ConditionKeys.of(Map.of("aws:TagKeys", keys));
  }

  private Resource backup() {
    return byArn("BackupArn", "Invalid Backup ARN");
  }

  private Resource byResourceArn() {
    String text = members.text("ResourceArn");
    return byArn(
        "ResourceArn",
        text == null || text.startsWith("arn:")
            ? ErrorTexts.INVALID_VALUES + "Invalid ResourceArn: " + text
            : "Invalid ResourceArn: ARNs must start with 'arn:': " + text);
  }

  /** A malformed ARN is rejected here, because the operation may read it more leniently. */
  private Resource byArn(String member, String invalid) {
    String text = members.text(member);
    ResourceArn arn = text == null ? null : ResourceArn.parse(text);
    if (text == null || arn == null) {
      throw ApiException.validation(invalid);
    }
    checks.sent(text);
    return resources.of(arn);
  }

  private String table(@Nullable SentMembers structure, String member) {
    String name = optionalTable(structure, member);
    if (name == null) {
      throw ApiException.validation(
          "The parameter '" + member + "' is required but was not present in the request");
    }
    return name;
  }

  /** The name of the table in a member that holds a name or an ARN. */
  private @Nullable String optionalTable(@Nullable SentMembers structure, String member) {
    String text = structure == null ? null : structure.text(member);
    if (text == null || !text.startsWith("arn:")) {
      return text;
    }
    ResourceArn arn = ResourceArn.parse(text);
    if (arn == null || !arn.kind().isEmpty()) {
      throw ApiException.validation(
          "Invalid TableArn: Invalid ResourceArn provided as input " + text);
    }
    checks.sent(text);
    return arn.table();
  }
}
