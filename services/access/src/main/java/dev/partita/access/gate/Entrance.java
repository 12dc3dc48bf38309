package dev.partita.access.gate;

import dev.partita.http.HttpRequest;
import dev.partita.http.query.StsForm;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a request is for. The rules are narrower than those of the route table, so a request can
 * reach no other handler than that of its entrance; anything else is {@link #UNKNOWN}.
 */
enum Entrance {
  HEALTH("", ""),
  STATIC_FILE("", ""),
  /** The page that lists the tables. */
  START_PAGE("partita", "partita"),
  ADMIN("partita", "partita"),
  DYNAMODB("dynamodb", "dynamodb"),
  CLOUDWATCH_JSON("monitoring", "cloudwatch"),
  CLOUDWATCH_CBOR("monitoring", "cloudwatch"),
  CLOUDWATCH_FORM("monitoring", "cloudwatch"),
  AUTO_SCALING("application-autoscaling", "application-autoscaling"),
  DAX("dax", "dax"),
  STS("sts", "sts"),
  UNKNOWN("dynamodb", "dynamodb");

  static final String ADMIN_PATH = "/_partita/";

  private static final String CBOR_PATH = "/service/GraniteServiceVersion20100801/operation/";
  private static final int STS_BYTES_MAX = 64 << 10;
  private static final int OPERATION_LENGTH_MAX = 64;
  private static final Pattern STATIC_PATH =
      Pattern.compile("/console(/.*)?|/docs/.*|/[\\w-]+\\.md|/favicon\\.ico");

  /** The name in a signature's scope. */
  final String service;

  private final String actionPrefix;

  Entrance(String service, String actionPrefix) {
    this.service = service;
    this.actionPrefix = actionPrefix;
  }

  static Entrance of(HttpRequest request) {
    String path = request.path();
    String target = request.header(HttpRequest.TARGET);
    if (path.startsWith(ADMIN_PATH)) {
      return path.startsWith("health/", ADMIN_PATH.length()) ? HEALTH : ADMIN;
    }
    String method = request.method();
    if (method.equals("POST")) {
      if (path.equals("/")) {
        return target == null ? ofForm(request) : ofTarget(target);
      }
      return target == null && path.startsWith(CBOR_PATH) ? CLOUDWATCH_CBOR : UNKNOWN;
    }
    if (method.equals("GET") && path.equals("/")) {
      String accept = request.header("accept");
      return accept != null && accept.contains("text/html") ? START_PAGE : HEALTH;
    }
    boolean reads = method.equals("GET") || method.equals("HEAD");
    return reads && target == null && STATIC_PATH.matcher(path).matches() ? STATIC_FILE : UNKNOWN;
  }

  private static Entrance ofTarget(String target) {
    if (target.startsWith("DynamoDB")) {
      return DYNAMODB;
    }
    return switch (target.substring(0, target.indexOf('.') + 1)) {
      case "GraniteServiceVersion20100801." -> CLOUDWATCH_JSON;
      case "AnyScaleFrontendService." -> AUTO_SCALING;
      case "AmazonDAXV3." -> DAX;
      default -> UNKNOWN;
    };
  }

  /** Only a form's body says which service it is for; without the body, the signature does. */
  private static Entrance ofForm(HttpRequest request) {
    String type = request.header("content-type");
    if (type == null || !type.startsWith("application/x-www-form-urlencoded")) {
      return UNKNOWN;
    }
    byte[] body = request.body();
    boolean isForTokens =
        body.length == 0
            ? String.valueOf(request.header("authorization")).contains("/sts/")
            : body.length <= STS_BYTES_MAX
                && StsForm.matches(
                    Form.parse(body, "Version"::equals).get("Version"),
                    Form.parse(body, "Action"::equals).get("Action"));
    return isForTokens ? STS : CLOUDWATCH_FORM;
  }

  /** Whether it is one of CloudWatch, Application Auto Scaling or DAX's control plane. */
  boolean hasResources() {
    return actionPrefix.equals("cloudwatch") || this == AUTO_SCALING || this == DAX;
  }

  /** The IAM action of a request, such as {@code partita:ClusterRemove} for cluster/remove. */
  String action(HttpRequest request) {
    String operation =
        switch (this) {
          case HEALTH, STATIC_FILE, UNKNOWN -> "";
          case START_PAGE -> "StartPage";
          case ADMIN -> camelCase(request.path().substring(ADMIN_PATH.length()));
          case DYNAMODB, CLOUDWATCH_JSON, AUTO_SCALING, DAX -> {
            String target = String.valueOf(request.header(HttpRequest.TARGET));
            yield target.substring(target.indexOf('.') + 1);
          }
          case CLOUDWATCH_CBOR -> request.path().substring(CBOR_PATH.length());
          case CLOUDWATCH_FORM, STS ->
              Form.parse(request.body(), "Action"::equals).getOrDefault("Action", "");
        };
    boolean isName =
        !operation.isEmpty()
            && operation.length() <= OPERATION_LENGTH_MAX
            && operation.chars().allMatch(c -> c < 128 && Character.isLetterOrDigit(c));
    return actionPrefix + ":" + (isName ? operation : Gate.NO_OPERATION);
  }

  private static String camelCase(String command) {
    return Arrays.stream(command.split("[/-]", -1))
        .filter(word -> !word.isEmpty())
        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
        .collect(Collectors.joining());
  }
}
