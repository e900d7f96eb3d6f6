package gotourl.api.server;

import static gotourl.access.Scope.ADMIN;

import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.RouteGroup;
import gotourl.audit.AuditLog;
import gotourl.json.JsonType;
import java.util.List;
import java.util.function.Supplier;

/** The API of the server's health, settings and audit log. */
public final class ServerApi {

  private final ServerResource server;
  private final AuditLogResource auditLog;

  public ServerApi(Supplier<ServerReport> report, AuditLog audit) {
    this.server = new ServerResource(report);
    this.auditLog = new AuditLogResource(audit);
  }

  public static final class Routes extends RouteGroup<ServerApi> {

    public Routes() {
      section = Section.SERVER;
      route("GET", "/server", "getServer", "Get the health and settings of the server")
          .needs(ADMIN)
          .returns(200, "Server")
          .handler((api, _) -> api.server.show());
      route("GET", "/audit-log", "listAuditEvents", "List the events of the audit log")
          .describe(
              """
              The newest event comes first. A request examines at most 20,000 events, so repeat it \
              with the returned cursor until "next" is null.\
              """)
          .needs(ADMIN)
          .query(AuditLogResource.PARAMETERS)
          .returns(200, "AuditPage")
          .handler((api, call) -> api.auditLog.list(call));
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(
          AuditLogResource.Json.PAGE, ServerResource.Json.SERVER, ServerResource.Json.STATE);
    }
  }
}
