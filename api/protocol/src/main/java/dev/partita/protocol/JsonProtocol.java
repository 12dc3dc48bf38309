package dev.partita.protocol;

import dev.partita.base.ServerFault;
import dev.partita.base.memory.MemoryBudget;
import dev.partita.base.memory.MemoryMeter;
import dev.partita.base.memory.MemoryRefusedException;
import dev.partita.base.memory.RenderingAllowance;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.BatchExecuteStatementResponse;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.BatchWriteItemResponse;
import dev.partita.model.api.Database;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.binding.RequestBindings;
import dev.partita.protocol.binding.TableNames;
import dev.partita.protocol.encoding.ErrorEncoder;
import dev.partita.protocol.encoding.ResponseEncoder;
import dev.partita.protocol.encoding.RetainedBytes;
import dev.partita.protocol.json.RequestReader;
import dev.partita.protocol.shape.ApiModel;
import dev.partita.protocol.validation.ConstraintChecker;
import dev.partita.protocol.validation.RequestChecks;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes requests, calls the {@link Database} and encodes its responses. Thread-safe. */
public final class JsonProtocol implements WireHandler {
  private static final Logger LOGGER = LoggerFactory.getLogger(JsonProtocol.class);
  private static final String JSON_1_0 = "application/x-amz-json-1.0";
  private static final String PLAIN_JSON = "application/json";

  /** AWS returns this where no service is listening, whatever the Accept header says. */
  private static final byte[] NOT_FOUND =
      "<UnknownOperationException/>\n".getBytes(StandardCharsets.US_ASCII);

  /** A single item is always rendered, since it may be the result of a write. */
  private static final long UNMETERED_BYTES_MAX = 512 << 10;

  /** The largest batch. Only the items of a cancelled transaction can be more. */
  private static final long UNCHARGED_ITEM_BYTES_MAX = 16 << 20;

  /** Statements may have written, so the client must not simply repeat them in smaller batches. */
  private static final ApiError RESULTS_TOO_LARGE =
      new ApiError(
          ErrorType.REQUEST_TOO_LARGE,
          "The statements were executed, and any writes applied, but their results need more"
              + " memory than this server has for one request");

  private static final ApiError UNANSWERED =
      ApiError.internal(new ServerFault("the database gave no response"));

  private final Database database;
  private final @Nullable RequestObserver observer;
  private final RequestReader reader = new RequestReader();
  private final Map<String, RequestBindings.Bound> operationsByTarget = new HashMap<>();

  /** Operations of the API that Partita does not support, by target. */
  private final Map<String, String> unsupportedByTarget = new HashMap<>();

  /**
   * Loads the API model, which takes some milliseconds.
   *
   * @param operations the operations of {@code database} that bring their own requests
   */
  public JsonProtocol(Database database, List<Operation<?>> operations) {
    this(database, operations, /* bindsLazily= */ false);
  }

  /** Binding lazily is faster, but a wrong binding then fails its requests instead of the start. */
  public JsonProtocol(Database database, List<Operation<?>> operations, boolean bindsLazily) {
    this(database, operations, bindsLazily, /* observer= */ null);
  }

  /** The same with an observer of all requests. */
  public JsonProtocol(
      Database database,
      List<Operation<?>> operations,
      boolean bindsLazily,
      @Nullable RequestObserver observer) {
    this.observer = observer;
    this.database = database;
    ApiModel model = Model.INSTANCE;
    RequestBindings bindings = new RequestBindings(model, operations, bindsLazily);
    for (String name : model.operations()) {
      String target = Objects.requireNonNull(model.operation(name)).target();
      RequestBindings.Bound operation = bindings.operation(name);
      if (operation == null) {
        unsupportedByTarget.put(target, name);
      } else {
        operationsByTarget.put(target, operation);
      }
    }
  }

  /** The response for an error that was found before the request could be read. */
  public WireResponse error(ApiError error) {
    return response(error);
  }

  /** Like {@link #error}, for a caller without a database. */
  public static WireResponse response(ApiError error) {
    return encoded(error, JSON_1_0);
  }

  private static WireResponse encoded(ApiError error, String contentType) {
    return encoded(error, contentType, _ -> {});
  }

  private static WireResponse encoded(ApiError error, String contentType, LongConsumer growth) {
    return new WireResponse(
        error.type().status(), contentType, ErrorEncoder.encode(error, growth), error.fault());
  }

  /** Never blocks and never throws. {@code callback} may be called before this method returns. */
  @Override
  public void handle(RequestContext context, WireRequest request, WireCallback callback) {
    String contentType = answerType(request);
    if (contentType == null) {
      callback.respond(() -> new WireResponse(404, "text/plain", NOT_FOUND, null));
      return;
    }
    TableNames names = new TableNames();
    ApiCallback plain = new Answer(callback, contentType, names);
    ApiCallback observed =
        observer == null ? null : observer.begin(context, request, callback.source(), plain);
    ApiCallback answer = observed == null ? plain : observed;
    try {
      execute(context, request, names, callback, answer);
    } catch (RuntimeException failure) {
      answer.failed(errorOf(failure, request.target()));
    }
  }

  private static ApiError errorOf(RuntimeException failure, @Nullable String target) {
    if (failure instanceof ApiException refused) {
      return refused.error();
    }
    if (failure instanceof MemoryRefusedException refused) {
      return ApiError.noMemory(refused.isTooLarge());
    }
    LOGGER.error("Request failed target={}", target, failure);
    return ApiError.internal(ServerFault.of(failure));
  }

  private void execute(
      RequestContext context,
      WireRequest request,
      TableNames names,
      WireCallback callback,
      ApiCallback answer) {
    String target = request.target();
    RequestBindings.Bound operation = target == null ? null : operationsByTarget.get(target);
    if (operation == null) {
      throw unknownOperation(target, request.body());
    }
    RequestReader.Result result = reader.read(request.body(), operation.input(), callback);
    ConstraintChecker.check(result.input(), result.problems());
    ApiRequest typed = operation.binding().bind(result.input(), names);
    ApiRequest checked = RequestChecks.check(typed, names, result.problems());
    SentMembers members = null;
    if (checked instanceof OperationRequest<?> other) {
      members = new SentMembers(result.input());
      checked = other.withTables(members.tables());
    } else {
      checked = EncodedItems.of(checked);
      EncodedItems.chargeStatements(checked, request.body().length, callback);
    }
    if (request.toleratedIndexes() != null) {
      checked = tolerating(checked, request.toleratedIndexes());
    }
    RequestContext sent =
        members == null && names.arns().isEmpty()
            ? context
            : new SentRequest(context, members, names.arns(), names.hasPlainName());
    if (observer != null && answer instanceof RequestObserver.Observation observation) {
      observation.bound(sent, checked);
    }
    ApiRequest ready = checked;
    callback.proceed(() -> {
      try {
        database.execute(sent, ready, answer);
      } catch (RuntimeException failure) {
        answer.failed(errorOf(failure, target));
      }
    });
  }

  private static ApiRequest tolerating(ApiRequest request, String header) {
    Set<String> indexes = Set.copyOf(List.of(header.strip().split(" *, *", -1)));
    return switch (request) {
      case PutItemRequest put -> put.tolerating(indexes);
      case BatchWriteItemRequest batch -> batch.tolerating(indexes);
      default ->
          throw ApiException.validation(
              "X-Partita-Tolerate-Indexes applies only to PutItem and BatchWriteItem");
    };
  }

  /** AWS checks the JSON first, and returns no message for an operation that it does not know. */
  private ApiException unknownOperation(@Nullable String target, byte[] body) {
    if (body.length > 0 && !reader.isJson(body)) {
      return new ApiException(new ApiError(ErrorType.SERIALIZATION, ""));
    }
    String name = target == null ? null : unsupportedByTarget.get(target);
    return new ApiException(
        new ApiError(
            ErrorType.UNKNOWN_OPERATION,
            name == null ? "" : "Partita does not support " + name + " yet"));
  }

  /** The content type of the response; null if the request's content type is not supported. */
  private static @Nullable String answerType(WireRequest request) {
    String sent = request.contentType();
    if (sent == null) {
      return request.body().length == 0 ? PLAIN_JSON : null;
    }
    if (sent.equals(JSON_1_0)) {
      return JSON_1_0;
    }
    int parameters = sent.indexOf(';');
    String type = (parameters < 0 ? sent : sent.substring(0, parameters)).strip();
    return switch (type.toLowerCase(Locale.ROOT)) {
      case JSON_1_0 -> JSON_1_0;
      case PLAIN_JSON -> PLAIN_JSON;
      default -> null;
    };
  }

  /** A batch succeeds as a whole even if some of its parts meet a fault. */
  private static @Nullable ServerFault faultOfParts(ApiResponse response) {
    ServerFault fault = null;
    if (response instanceof BatchWriteItemResponse batch) {
      fault = batch.fault();
    } else if (response instanceof BatchExecuteStatementResponse batch) {
      fault = batch.fault();
    }
    return fault == null ? null : fault.in("a part of the batch");
  }

  /** The response to one request. The database sets it; it is encoded later. */
  private static final class Answer implements ApiCallback, WireResponseSource {
    private final WireCallback callback;
    private final String contentType;
    private final TableNames names;
    private @Nullable ApiResponse response;
    private ApiError error = UNANSWERED;
    private final AtomicBoolean answered = new AtomicBoolean();

    Answer(WireCallback callback, String contentType, TableNames names) {
      this.callback = callback;
      this.contentType = contentType;
      this.names = names;
    }

    @Override
    public void completed(ApiResponse completed) {
      if (isFirst()) {
        response = completed;
        callback.respond(this);
      }
    }

    @Override
    public void failed(ApiError failure) {
      if (isFirst()) {
        error = failure;
        callback.respond(this);
      }
    }

    @Override
    public boolean isAbandoned() {
      return callback.isAbandoned();
    }

    @Override
    public boolean reserve(long bytes) {
      return callback.reserve(bytes) == MemoryBudget.Grant.GRANTED;
    }

    /** Only the first response counts. A second one means that the database is broken. */
    private boolean isFirst() {
      boolean first = answered.compareAndSet(false, true);
      if (!first) {
        LOGGER.error("A request got a second response");
      }
      return first;
    }

    @Override
    public long retainedBytes() {
      ApiResponse completed = response;
      return completed == null ? RetainedBytes.of(error) : RetainedBytes.of(completed);
    }

    /** Charges text beyond the usual length: JSON can be many times as long as its items. */
    private LongConsumer growth() {
      long retained = retainedBytes();
      return retained <= UNMETERED_BYTES_MAX
          ? _ -> {}
          : new MemoryMeter(
                  callback, RenderingAllowance.bytes(Math.min(retained, UNCHARGED_ITEM_BYTES_MAX)))
              ::add;
    }

    @Override
    public WireResponse encode() {
      ApiResponse completed = response;
      try {
        return completed == null
            ? encoded(error, contentType, growth())
            : new WireResponse(
                200,
                contentType,
                ResponseEncoder.encode(completed, names, growth()),
                faultOfParts(completed));
      } catch (MemoryRefusedException refused) {
        boolean isExecuted =
            refused.isTooLarge() && completed instanceof BatchExecuteStatementResponse;
        return encoded(
            isExecuted ? RESULTS_TOO_LARGE : ApiError.noMemory(refused.isTooLarge()), contentType);
      } catch (RuntimeException defect) {
        LOGGER.error("Failed to encode a response", defect);
        return encoded(ApiError.internal(ServerFault.of(defect)), contentType);
      }
    }
  }

  /** Loaded once, because a process with accounts creates a protocol for each. */
  private static final class Model {
    static final ApiModel INSTANCE = ApiModel.load();
  }
}
