package dev.partita.server.region;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.WireCallback;
import dev.partita.protocol.WireHandler;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that name a resource of another configured region by ARN. Without this they
 * would act on the local table of the same name. A backup of any region can be restored.
 */
public final class ForeignArns implements WireHandler {
  private static final Set<String> MEMBERS =
      Set.of(
          "TableName",
          "TableArn",
          "SourceTableArn",
          "ResourceArn",
          "StreamArn",
          "BackupArn",
          "ExportArn",
          "ImportArn");

  /** Members that lead to table names. Items and keys are never inspected. */
  private static final Set<String> CONTAINERS =
      Set.of("TransactItems", "ConditionCheck", "Put", "Update", "Delete", "Get");

  private static final String TABLES_AS_KEYS = "RequestItems";
  private static final String RESTORE = ".RestoreTableFromBackup";
  private static final int ARN_PARTS = 6;

  private final JsonFactory json =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();
  private final WireHandler entry;
  private final Function<ApiError, WireResponse> errors;
  private final String region;
  private final Set<String> others;

  /** Guards the {@code entry} of {@code region}; {@code errors} encodes a refusal. */
  public ForeignArns(
      WireHandler entry,
      Function<ApiError, WireResponse> errors,
      String region,
      List<String> others) {
    this.entry = entry;
    this.errors = errors;
    this.region = region;
    this.others = Set.copyOf(others);
  }

  @Override
  public void handle(RequestContext context, WireRequest request, WireCallback callback) {
    String foreign = mayContainArn(request.body()) ? foreignRegion(request) : null;
    if (foreign == null) {
      entry.handle(context, request, callback);
      return;
    }
    ApiError error =
        new ApiError(
            ErrorType.VALIDATION,
            "Invalid AWS region in ARN: the resource is in %s, but the request was sent to %s"
                .formatted(foreign, region));
    callback.respond(() -> errors.apply(error));
  }

  /**
   * Whether the body has a string that begins with {@code arn:}, or an escape that may hide one.
   */
  private static boolean mayContainArn(byte[] body) {
    for (int at = 0; at < body.length - 4; at++) {
      if (body[at] == '"'
          ? body[at + 4] == ':' && body[at + 1] == 'a' && body[at + 2] == 'r'
          : body[at] == '\\' && body[at + 1] == 'u' && body[at + 2] == '0' && body[at + 3] == '0') {
        return true;
      }
    }
    return false;
  }

  private @Nullable String foreignRegion(WireRequest request) {
    if (request.target() != null && request.target().endsWith(RESTORE)) {
      return null;
    }
    try (JsonParser in = json.createParser(request.body())) {
      for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
        String foreign = token == JsonToken.FIELD_NAME ? inMember(in) : null;
        if (foreign != null) {
          return foreign;
        }
      }
      return null;
    } catch (IOException malformed) {
      return null; // The protocol reports it.
    }
  }

  /** Reads the first token of a member's value, and all of it unless it is a container. */
  private @Nullable String inMember(JsonParser in) throws IOException {
    String name = in.currentName();
    JsonToken value = in.nextToken();
    if (value == JsonToken.VALUE_STRING) {
      return MEMBERS.contains(name) ? foreignRegionOf(in.getText()) : null;
    }
    if (value == JsonToken.START_OBJECT && name.equals(TABLES_AS_KEYS)) {
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        String foreign = foreignRegionOf(in.currentName());
        if (foreign != null) {
          return foreign;
        }
        in.nextToken();
        in.skipChildren();
      }
    } else if (!CONTAINERS.contains(name)) {
      in.skipChildren();
    }
    return null;
  }

  private @Nullable String foreignRegionOf(String text) {
    String[] parts = text.split(":", ARN_PARTS);
    return parts.length == ARN_PARTS
            && parts[0].equals("arn")
            && parts[2].equals("dynamodb")
            && others.contains(parts[3])
        ? parts[3]
        : null;
  }
}
