package dev.partita.monitoring.validation;

import dev.partita.base.InvariantBrokenException;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import dev.partita.monitoring.wire.TreeCodec;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The operations of a service and the shapes of their requests. Immutable. */
public final class ServiceModel {
  private final Map<String, Operation> operations = new HashMap<>();
  private final String accountId;
  private final String unknownOperation;

  /**
   * An operation.
   *
   * @param missing the error for a missing member
   * @param invalid the error for any other violation
   */
  record Operation(Shape input, Kind missing, Kind invalid) {}

  private ServiceModel(String service, Kind error, String unknownOperation, String accountId) {
    this.accountId = accountId;
    this.unknownOperation = unknownOperation;
    Parameters model = resource(service + ".json");
    Definitions definitions =
        new Definitions(model.structure("shapes"), resource(service + "-overlay.json"));
    Parameters all = model.structure("operations");
    for (String name : all.members().keySet()) {
      Shape input = definitions.shape(all.structure(name).text("input"), "", false);
      operations.put(
          name,
          all.structure(name).flag("parameterErrors", false)
              ? new Operation(input, Kind.MISSING, Kind.INVALID_VALUE)
              : new Operation(input, error, error));
    }
  }

  /** Loads the model of CloudWatch. */
  public static ServiceModel cloudWatch(String accountId) {
    return new ServiceModel(
        "cloudwatch",
        Kind.WRONG_QUERY,
        "Could not find operation %s for version 2010-08-01",
        accountId);
  }

  /** Loads the model of Application Auto Scaling. */
  public static ServiceModel autoScaling(String accountId) {
    return new ServiceModel(
        "application-autoscaling", Kind.VALIDATION, "Unknown operation %s", accountId);
  }

  /**
   * Returns a request with typed values and without unknown members, whatever its protocol.
   *
   * @throws ServiceException if the operation is unknown or the request violates the model
   */
  public Parameters validate(String operation, Parameters request) {
    Operation known = operations.get(operation);
    if (known == null) {
      throw new ServiceException(Kind.UNKNOWN_OPERATION, unknownOperation.replace("%s", operation));
    }
    return new RequestCheck(known, accountId).run(request);
  }

  Map<String, Operation> operations() {
    return operations;
  }

  static Parameters resource(String name) {
    try (InputStream in = ServiceModel.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException("not on the class path");
      }
      return new Parameters(TreeCodec.JSON.read(in.readAllBytes()));
    } catch (IOException failure) {
      throw new InvariantBrokenException("failed to read the API model " + name, failure);
    }
  }

  private record Definitions(Parameters shapes, Parameters overlay) {
    /**
     * Resolves a shape.
     *
     * @param name empty for an unsupported member, whose shape is not in the reduced model
     * @param place {@code Structure$Member}; empty if it is not a member
     */
    Shape shape(String name, String place, boolean isRequired) {
      Map<String, Object> merged =
          name.isEmpty()
              ? new HashMap<>(Map.of("type", "string"))
              : shapes.structure(name).members();
      for (String key : List.of(name, place)) {
        if (overlay.has(key)) {
          merged.putAll(overlay.structure(key).members());
        }
      }
      Parameters traits = new Parameters(merged);
      Map<String, Shape> children = new LinkedHashMap<>();
      for (String role : List.of("member", "key", "value")) {
        if (traits.has(role)) {
          children.put(role, shape(traits.text(role), "", false));
        }
      }
      if (traits.has("members")) {
        List<String> required = traits.texts("requiredMembers");
        traits
            .structure("members")
            .members()
            .forEach((member, target) ->
                children.put(
                    member,
                    shape(target.toString(), name + "$" + member, required.contains(member))));
      }
      return new Shape(
          Shape.Type.valueOf(traits.text("type").toUpperCase(Locale.ROOT)),
          traits.integer("min", Long.MIN_VALUE),
          traits.integer("max", Long.MAX_VALUE),
          traits.has("pattern") ? Pattern.compile(traits.text("pattern")) : null,
          traits.texts("enum"),
          children,
          traits.flag("required", isRequired),
          traits.flag("ownAccount", false),
          traits.optionalText("unsupported"));
    }
  }
}
