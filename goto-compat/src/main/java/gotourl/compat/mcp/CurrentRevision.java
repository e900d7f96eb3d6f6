package gotourl.compat.mcp;

import gotourl.compat.NativeClient;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.McpSchema.Tool;
import io.modelcontextprotocol.modern.server.McpHeaders;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves the tools in revision 2026-07-28, in which each request names its revision. */
final class CurrentRevision implements McpSyncToolRepository {

  private static final McpServer SERVER =
      McpServer.builder()
          .serverInfo(Implementation.builder(McpTools.NAME, McpTools.VERSION).build())
          .instructions(McpTools.INSTRUCTIONS)
          .jsonMapper(McpTools.JSON)
          .feature(
              ToolsFeature.ofSync(
                  new CurrentRevision(), McpTools.JSON, McpTools.UNCHECKED, 0, CacheScope.PRIVATE))
          .build();

  private final Map<String, McpSyncTool> tools =
      McpTools.ALL.stream().collect(Collectors.toMap(McpTool::name, CurrentRevision::adapt));

  private CurrentRevision() {}

  static JSONRPCResponse answer(NativeClient client, JSONRPCRequest request) {
    McpTransportContext context =
        McpTransportContext.create(
            Map.of(
                McpTools.CLIENT,
                client,
                McpHeaders.TRANSPORT_CONTEXT_KEY,
                McpHeaders.NOT_MIRRORED));
    return switch (SERVER.handleBlocking(context, request).block()) {
      case McpTransportResponse.Result result -> result.response();
      case McpTransportResponse.Error error -> error.response();
      case null, default -> throw new IllegalStateException("no tool streams its response");
    };
  }

  private static McpSyncTool adapt(McpTool tool) {
    return McpSyncTool.of(
        McpTools.JSON.convertValue(tool.definition(), Tool.class),
        (context, request) -> {
          McpTool.Outcome outcome =
              tool.call(McpTools.client(context.transportContext()), request.arguments());
          return McpSyncResponse.result(
              new CallToolResult(
                  List.of(TextContent.builder(outcome.text()).build()),
                  McpTools.structured(outcome),
                  outcome.isError(),
                  null,
                  null));
        });
  }

  @Override
  public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
    return ToolsPage.of(
        McpTools.ALL.stream()
            .filter(tool -> tool.isAllowed(McpTools.client(context.transportContext())))
            .map(tool -> Objects.requireNonNull(tools.get(tool.name())).definition())
            .toList());
  }

  @Override
  public @Nullable McpSyncTool find(McpRequestContext context, String name) {
    return tools.get(name);
  }
}
