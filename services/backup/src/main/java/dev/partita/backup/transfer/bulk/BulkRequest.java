package dev.partita.backup.transfer.bulk;

import dev.partita.backup.transfer.S3Location;
import dev.partita.backup.transfer.load.LoadInput;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiException;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** StartBulkPutItems. */
record BulkRequest(
    String tableName,
    LoadInput input,
    Output output,
    @Nullable Long unitsMax,
    Tier tier,
    String clientToken) {
  private static final int UNITS_MIN = 1024;
  private static final int PREFIX_LENGTH_MIN = 3;
  private static final int INPUT_PREFIX_LENGTH_MAX = 948;
  private static final int OUTPUT_PREFIX_LENGTH_MAX = 824;

  enum Tier {
    STANDARD,
    ACCELERATED
  }

  record Output(S3Location target, List<String> types) {
    static StructureBinding<Output> bind(Slots slots) {
      StructureBinding<S3Location> target = S3Location.bindTarget(slots, "S3KeyPrefix");
      Slot<List<String>> types = slots.stringList("OutputType");
      return input -> new Output(target.bind(input), types.require(input));
    }

    String root(String account, String jobId) {
      return target.outputRoot() + "BulkOperation/" + account + ":" + jobId;
    }
  }

  static StructureBinding<BulkRequest> bind(Slots slots) {
    Slot<String> table = slots.tableName("TableName");
    Slot<LoadInput> files =
        slots.structure(
            "InputS3Configuration",
            nested -> LoadInput.bind(nested, S3Location.bindSource(nested)));
    Slot<Output> output = slots.structure("OutputS3Configuration", Output::bind);
    Slot<Long> units = slots.longInteger("MaxWriteRequestUnits");
    Slot<Tier> tier = slots.enumeration("PerformanceTier", Tier.values());
    Slot<String> token = slots.string("ClientToken");
    return input ->
        new BulkRequest(
            table.require(input),
            files.require(input),
            output.require(input),
            units.get(input),
            Objects.requireNonNullElse(tier.get(input), Tier.STANDARD),
            token.require(input));
  }

  BulkRequest withDefaults(String account) {
    return new BulkRequest(
        tableName,
        new LoadInput(
            input.source().withDefaultOwner(account), input.format(), input.compression()),
        new Output(output.target.withDefaultOwner(account), output.types),
        unitsMax,
        tier,
        clientToken);
  }

  /** Checks the rule that AWS applies before it looks for the table. */
  void checkUnits() {
    if (unitsMax != null && unitsMax < UNITS_MIN) {
      throw ApiException.validation(
          "1 validation error detected: Value '"
              + unitsMax
              + "' at 'maxWriteRequestUnits' failed to satisfy constraint: Member must have value"
              + " greater than or equal to "
              + UNITS_MIN);
    }
  }

  void checkLocations() {
    checkPrefix("Input", input.source().prefix(), INPUT_PREFIX_LENGTH_MAX);
    checkPrefix("Output", output.target.prefix(), OUTPUT_PREFIX_LENGTH_MAX);
    require(!output.types.isEmpty(), "OutputType cannot be empty");
    if (output.target.encryption() == S3Location.Encryption.KMS) {
      require(
          output.target.kmsKeyId() != null,
          "S3SseKmsKeyId cannot be empty when S3SseAlgorithm is KMS");
    } else {
      require(
          output.target.kmsKeyId() == null,
          "S3SseAlgorithm is required to be KMS when S3SseKmsKeyId is provided");
    }
  }

  private static void checkPrefix(String kind, @Nullable String prefix, int max) {
    require(
        prefix == null || (prefix.length() >= PREFIX_LENGTH_MIN && prefix.length() <= max),
        "%s S3KeyPrefix must have a length between %d and %d"
            .formatted(kind, PREFIX_LENGTH_MIN, max));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw ApiException.validation("Invalid Request: " + message);
    }
  }

  AnswerMembers addTo(AnswerMembers members) {
    AnswerMembers source = input.source().addTo(new AnswerMembers(), "S3KeyPrefix");
    AnswerMembers target = output.target.addTo(new AnswerMembers(), "S3KeyPrefix");
    return members
        .add("ClientToken", clientToken)
        .add(
            "InputS3Configuration",
            source
                .add("InputFormat", input.format())
                .add("InputCompressionType", input.compression()))
        .add("OutputS3Configuration", target.addTexts("OutputType", output.types))
        .add("MaxWriteRequestUnits", unitsMax)
        .add("PerformanceTier", tier);
  }
}
