package gotourl.compat.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.compat.NativeClient;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpHttp.Headers;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.server.transport.McpHeaderDecoder;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes the message of one POST request to the SDK, whose own HTTP transports are servlets. It
 * keeps no session and opens no stream, so that any server of a cluster can answer.
 */
public final class McpTransport {

  private McpTransport() {}

  /** Handles the request of an authenticated client. May block on the store. */
  public static ApiResponse answer(NativeClient client, ApiRequest request) throws IOException {
    JsonRpc.JSONRPCMessage message;
    try {
      message = JsonRpc.deserializeMessage(McpTools.JSON, new String(request.body(), UTF_8));
    } catch (IOException malformed) {
      return error(null, ErrorCodes.PARSE_ERROR, "The body is not valid JSON.");
    } catch (JsonRpc.InvalidMessageException invalid) {
      return error(invalid.id(), ErrorCodes.INVALID_REQUEST, "Send one JSON-RPC message.");
    }
    return switch (message) {
      case JSONRPCRequest call -> answer(client, request, call);
      case JsonRpc.JSONRPCNotification _ -> ApiResponse.empty(202);
      default -> error(null, ErrorCodes.INVALID_REQUEST, "Send a request or a notification.");
    };
  }

  private static ApiResponse answer(NativeClient client, ApiRequest request, JSONRPCRequest call)
      throws IOException {
    Map<?, ?> params = call.params() instanceof Map<?, ?> members ? members : Map.of();
    String header = request.header(Headers.MCP_PROTOCOL_VERSION);
    if (params.get("_meta") instanceof Map<?, ?> meta
        && meta.get(McpSchema.MetaKeys.PROTOCOL_VERSION) instanceof String revision) {
      if (!header.equals(revision)) {
        return mismatch(call, Headers.MCP_PROTOCOL_VERSION);
      }
      if (!request.header(Headers.MCP_METHOD).equals(call.method())) {
        return mismatch(call, Headers.MCP_METHOD);
      }
      if (call.method().equals(McpSchema.METHOD_TOOLS_CALL)
          && params.get("name") instanceof String name
          && !name.equals(McpHeaderDecoder.decodeValue(request.header(Headers.MCP_NAME)))) {
        return mismatch(call, Headers.MCP_NAME);
      }
    } else if (EarlierRevisions.serves(header, call.method())) {
      return json(200, EarlierRevisions.answer(client, call));
    }
    return reply(CurrentRevision.answer(client, call));
  }

  private static ApiResponse mismatch(JSONRPCRequest call, String header) throws IOException {
    return error(
        call.id(),
        ErrorCodes.HEADER_MISMATCH,
        "The %s header is missing or does not match the body.".formatted(header));
  }

  private static ApiResponse error(@Nullable Object id, int code, String message)
      throws IOException {
    return reply(JSONRPCResponse.error(id, new JSONRPCError(code, message)));
  }

  private static ApiResponse reply(JSONRPCResponse response) throws IOException {
    int status =
        response.error() == null
            ? 200
            : switch (response.error().code()) {
              case ErrorCodes.METHOD_NOT_FOUND -> 404;
              case ErrorCodes.INTERNAL_ERROR -> 200;
              default -> 400;
            };
    return json(status, response);
  }

  private static ApiResponse json(int status, Object response) throws IOException {
    return ApiResponse.json(status, McpTools.JSON.writeValueAsBytes(response)).uncached();
  }
}
