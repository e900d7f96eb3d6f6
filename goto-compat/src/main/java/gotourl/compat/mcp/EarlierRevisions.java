package gotourl.compat.mcp;

import gotourl.compat.NativeClient;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Serves the tools in the revisions of 2025, whose clients begin with {@code initialize}. */
final class EarlierRevisions implements McpStatelessServerTransport {

  private static final EarlierRevisions TRANSPORT = start();

  private @Nullable McpStatelessServerHandler handler;

  private EarlierRevisions() {}

  private static EarlierRevisions start() {
    EarlierRevisions transport = new EarlierRevisions();
    var server =
        McpServer.async(transport)
            .serverInfo(McpTools.NAME, McpTools.VERSION)
            .instructions(McpTools.INSTRUCTIONS)
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
            .jsonMapper(McpTools.JSON)
            .jsonSchemaValidator(McpTools.UNCHECKED);
    for (McpTool tool : McpTools.ALL) {
      server
          .toolCall(
              McpTools.JSON.convertValue(tool.definition(), McpSchema.Tool.class),
              (context, request) ->
                  Mono.fromSupplier(
                      () -> result(tool.call(McpTools.client(context), request.arguments()))))
          .addToolFilter((context, listed) ->
              Mono.just(
                  !listed.name().equals(tool.name()) || tool.isAllowed(McpTools.client(context))));
    }
    var _ = server.build();
    return transport;
  }

  private static CallToolResult result(McpTool.Outcome outcome) {
    return new CallToolResult(
        List.of(TextContent.builder(outcome.text()).build()),
        outcome.isError(),
        McpTools.structured(outcome),
        null);
  }

  /** Returns whether a request with this header for its revision belongs here. */
  static boolean serves(String revision, String method) {
    return revision.isEmpty()
        || method.equals(McpSchema.METHOD_INITIALIZE)
        || TRANSPORT.protocolVersions().contains(revision);
  }

  static JSONRPCResponse answer(NativeClient client, JsonRpc.JSONRPCRequest request) {
    Object params = Objects.requireNonNullElse(request.params(), Map.of());
    try {
      return Objects.requireNonNull(
          Objects.requireNonNull(TRANSPORT.handler)
              .handleRequest(
                  McpTransportContext.create(Map.of(McpTools.CLIENT, client)),
                  new JSONRPCRequest(request.jsonrpc(), request.method(), request.id(), params))
              .block());
    } catch (IllegalArgumentException malformed) {
      return JSONRPCResponse.error(
          request.id(),
          new JSONRPCError(McpSchema.ErrorCodes.INVALID_PARAMS, "params is malformed"));
    }
  }

  @Override
  public void setMcpHandler(McpStatelessServerHandler started) {
    handler = started;
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.empty();
  }
}
