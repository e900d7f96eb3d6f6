package gotourl.compat.mcp;

import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.compat.NativeClient;
import gotourl.compat.NativeReply;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonObject.Order;
import gotourl.json.JsonTree;
import gotourl.json.RequestValues;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One task that an assistant can do. Its texts are fixed, and never contain stored data. */
final class McpTool {

  private static final String FAILED = "The server could not complete the call.";

  /** What a tool does to existing data. A client decides by this whether to ask its user first. */
  enum Effect {
    READS,
    ADDS,
    CHANGES
  }

  interface Handler {
    Map<String, @Nullable Object> run(ToolCall call) throws ApiException;
  }

  /** The result of a call. Its text is a JSON object, or the message of an error. */
  record Outcome(String text, boolean isError) {}

  private final String name;
  private final String description;
  private final Scope scope;
  private final Effect effect;
  private final List<JsonField<?>> arguments;
  private final JsonObject<RequestValues> request;
  private final Handler handler;

  McpTool(
      String name,
      String description,
      Scope scope,
      Effect effect,
      List<JsonField<?>> arguments,
      Handler handler) {
    this.name = name;
    this.description = description;
    this.scope = scope;
    this.effect = effect;
    this.arguments = arguments;
    this.request = JsonObject.request(Order.AS_SENT, arguments);
    this.handler = handler;
  }

  String name() {
    return name;
  }

  boolean isAllowed(NativeClient client) {
    return client.credential().allows(scope);
  }

  /** Returns the entry in the list of tools, which is the same in all revisions. */
  Map<String, Object> definition() {
    return Map.of(
        "name",
        name,
        "description",
        description,
        "inputSchema",
        ToolArguments.schema(arguments),
        "annotations",
        Map.of(
            "readOnlyHint", effect == Effect.READS,
            "destructiveHint", effect == Effect.CHANGES,
            "openWorldHint", false));
  }

  /** Runs the tool. May block on the store. */
  Outcome call(NativeClient client, @Nullable Map<String, Object> sent) {
    try {
      client.require(scope);
      Map<String, @Nullable Object> given = ToolArguments.given(sent == null ? Map.of() : sent);
      FieldErrors faults = new FieldErrors();
      RequestValues values = request.read(given, new RequestValues(), faults);
      faults.throwIfAny();
      ToolCall call = new ToolCall(client, given, values);
      return new Outcome(JsonTree.write(Api.attempt(() -> handler.run(call))), false);
    } catch (ApiException refused) {
      return new Outcome(ToolResults.message(NativeReply.of(refused.response())), true);
    } catch (IOException | RuntimeException e) {
      // The SDK logs the cause, and may send the message to the client.
      throw new IllegalStateException(FAILED, e);
    }
  }
}
