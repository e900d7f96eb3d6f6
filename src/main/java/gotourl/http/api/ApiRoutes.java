package gotourl.http.api;

import static gotourl.access.Scope.ADMIN;
import static gotourl.access.Scope.CREATE;
import static gotourl.access.Scope.READ;
import static gotourl.access.Scope.WRITE;
import static gotourl.http.api.openapi.ResponseHeader.CONTENT_DISPOSITION;
import static gotourl.http.api.openapi.ResponseHeader.ETAG;
import static gotourl.http.api.openapi.ResponseHeader.LOCATION;
import static gotourl.http.api.openapi.ResponseHeader.REPLAYED;

import gotourl.audit.AuditAction;
import gotourl.http.api.ApiRoute.Guard;
import gotourl.http.api.ApiRoute.Streaming;
import gotourl.http.api.QrCodeResource.Picture;
import gotourl.http.api.audit.AuditLogResource;
import gotourl.http.api.audit.AuditSubject;
import gotourl.http.api.click.ClickFile;
import gotourl.http.api.click.ClickParameter;
import gotourl.http.api.click.LiveClicks;
import gotourl.http.api.job.ExportParameter;
import gotourl.http.api.job.ImportParameter;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.openapi.Operation.Content;
import gotourl.http.api.owner.OwnersResource;
import gotourl.http.api.parameter.QrParameter;
import gotourl.http.api.parameter.RemoveParameter;
import gotourl.http.api.route.RouteTable;
import gotourl.json.JsonType;
import gotourl.transfer.export.ExportFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The route table of the native API. Routing, {@code Allow}, authorization, streaming and the
 * OpenAPI document all come from it. The first API request builds it, so that it does not delay the
 * start of the server.
 */
final class ApiRoutes extends RouteGroup {

  /**
   * The path of a link. Slashes in a short code need to be percent-encoded only if the code starts
   * with a slash or ends with the name of a sub-route, such as "/explain".
   */
  private static final String LINK = "/links/{shortCode...}";

  private static final Spec IF_MATCH =
      new Spec(
          "If-Match",
          "The ETag that the link must have, a list of ETags, or *. Otherwise the response is 412.",
          JsonType.TEXT);

  private static final Spec IF_NONE_MATCH =
      new Spec(
          "If-None-Match",
          "The ETag of the client's cached copy, a list of ETags, or *. On a match the response is 304.",
          JsonType.TEXT);

  private static final List<String> ICON_TYPES =
      List.of("image/png", "image/jpeg", "image/gif", "image/webp", "image/x-icon");

  private static final Guard LINK_IS_WRITABLE = (api, call) -> api.link.requireWritable(call);
  // A share lets its holder read statistics, so managing shares needs the read scope too.
  private static final Guard CAN_READ = (_, call) -> call.require(READ);
  private static final Guard REFUSES_MEMBERS =
      (_, call) -> AccessDenied.requireAllOwners(call.credential());
  private static final Guard TAG_IS_WRITABLE = (api, call) -> api.tags.requireWritable(call);

  static final RouteTable<ApiRoute> TABLE = new ApiRoutes().build();

  static final Set<String> PARAMETERS =
      TABLE.routes().stream()
          .flatMap(route -> route.queryParameters().stream())
          .map(RequestField::label)
          .collect(Collectors.toUnmodifiableSet());

  private ApiRoutes() {}

  private RouteTable<ApiRoute> build() {
    links();
    linkDetails();
    icons();
    clicks();
    shares();
    utmTemplates();
    tags();
    owners();
    domains();
    transfer();
    jobs();
    routes.addAll(WebhookRoutes.all());
    routes.addAll(AccessRoutes.all());
    server();
    return new RouteTable<>(routes);
  }

  private void links() {
    tag = "Links";
    route("GET", "/links", "listLinks", "List links")
        .needs(READ)
        .query(ListParameter.values())
        .returns(200, "LinkPage")
        .problems(Problem.BUSY, Problem.NOT_SUPPORTED)
        .handler((api, call) -> api.links.list(call));
    route("POST", "/links", "makeLink", "Create a link")
        .describe("To create many links, send NDJSON. The response has one result per row.")
        .needs(CREATE)
        .query(CreationQuery.REUSE)
        .headers(CreationQuery.RETRY_KEY)
        .body(Content.json("NewLink"), Content.rows("NewLink"))
        .returns(200, List.of(Content.json("Link"), Content.rows("RowResult")), ETAG, LOCATION)
        .returns(201, "Link", ETAG, LOCATION, REPLAYED)
        .problems(Problem.CODE_TAKEN, Problem.RETRY_IN_HAND, Problem.RETRY_GONE, Problem.REFUSED)
        .problems(
            Problem.RETRY_KEY_REUSED,
            Problem.QUOTA_USED_UP,
            Problem.NOT_SAVED,
            Problem.OUTCOME_UNKNOWN)
        .streamsIf((contentType, _) -> ContentTypes.isOf(contentType, ContentTypes.NDJSON))
        .streams(Streaming.ROWS, (api, call, stream) -> api.bulk.run(stream, call.credential()))
        .handler((api, call) -> api.links.create(call));
    route("GET", LINK, "showLink", "Get a link")
        .needs(READ)
        .query(ListParameter.DAYS, ListParameter.ZONE)
        .headers(IF_MATCH, IF_NONE_MATCH)
        .returns(200, "Link", ETAG)
        .returns(304, ETAG)
        .problems(Problem.OUTDATED)
        .handler((api, call) -> api.link.show(call));
    linkChange("PATCH", LINK, "editLink", "Update a link")
        .body(Content.mergePatch("LinkChange"))
        .returns(200, "Link", ETAG)
        .problems(Problem.CODE_TAKEN, Problem.IN_BIN, Problem.MOVED, Problem.REFUSED)
        .handler((api, call) -> api.link.edit(call));
    linkChange("DELETE", LINK, "removeLink", "Move a link to the trash, or delete it permanently")
        .query(RemoveParameter.values())
        .handler((api, call) -> api.link.remove(call));
    linkChange("POST", LINK + "/restore", "unbinLink", "Restore a link from the trash")
        .describe("This has no effect if the link is not in the trash.")
        .returns(200, "Link", ETAG)
        .handler((api, call) -> api.link.restoreFromTrash(call));
    route("POST", "/changes", "changeLinks", "Update or delete many links")
        .describe("The response has one result per row, in the format of the request.")
        .needs(WRITE)
        .pathGuard((_, call) -> call.require(WRITE))
        .body(Content.json("LinkRows"), Content.rows("LinkRow"))
        .returns(200, List.of(Content.json("RowResults"), Content.rows("RowResult")))
        .streams(Streaming.ROWS, (api, call, stream) -> api.changes.run(stream, call.credential()));
    route("POST", "/hosts/{host}/disable", "disableHost", "Disable all links to a host")
        .describe("Includes subdomains. Repeat with the returned cursor until \"next\" is null.")
        .needs(ADMIN)
        .query(ListParameter.CURSOR)
        .returns(200, "DisabledLinks")
        .problems(Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.hosts.disable(call));
  }

  private void linkDetails() {
    route("GET", LINK + "/history", "linkHistory", "List the versions of a link")
        .needs(READ)
        .returns(200, "LinkHistory")
        .problems(Problem.BUSY)
        .handler((api, call) -> api.versions.list(call));
    linkChange("POST", LINK + "/history/{version}/restore", "restoreLink", "Restore a version")
        .returns(200, "Link", ETAG)
        .problems(Problem.REFUSED)
        .handler((api, call) -> api.versions.restore(call));
    route("GET", LINK + "/explain", "explainLink", "Simulate a visit to a link")
        .describe("Shows where the visitor would be redirected, and which rule applies.")
        .needs(READ)
        .query(ExplainParameter.values())
        .returns(200, "LinkExplanation")
        .handler((api, call) -> api.explanation.explain(call));
    qrCode("/qr.svg", "qrSvg", "Get the QR code of a link as SVG", Picture.SVG);
    qrCode("/qr.png", "qrPng", "Get the QR code of a link as PNG", Picture.PNG);
    qrCodeWithLogo("/qr.svg", "qrSvgWithLogo", "Draw a QR code with a logo as SVG", Picture.SVG);
    qrCodeWithLogo("/qr.png", "qrPngWithLogo", "Draw a QR code with a logo as PNG", Picture.PNG);
    route("GET", "/qr.svg", "previewQrSvg", "Preview the QR code of a link before creating it")
        .describe("The response does not depend on whether the short code is already in use.")
        .needs(CREATE)
        .query(QrCodeResource.PREVIEW_PARAMETERS)
        .headers(IF_NONE_MATCH)
        .returns(200, List.of(Content.file(Picture.SVG.type())), ETAG)
        .returns(304, ETAG)
        .problems(Problem.REFUSED)
        .handler((api, call) -> api.qrCodes.preview(call));
  }

  /** Adds a route that changes one link. A caller without read access gets 204 on success. */
  private ApiRoute linkChange(String method, String path, String operationId, String summary) {
    return route(method, path, operationId, summary)
        .needs(WRITE)
        .guard(LINK_IS_WRITABLE)
        .headers(IF_MATCH)
        .returns(204)
        .problems(Problem.OUTDATED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN);
  }

  private void qrCode(String file, String operationId, String summary, Picture picture) {
    route("GET", LINK + file, operationId, summary)
        .needs(READ)
        .query(QrParameter.ALL)
        .headers(IF_NONE_MATCH)
        .returns(200, List.of(Content.file(picture.type())), ETAG)
        .returns(304, ETAG)
        .handler((api, call) -> api.qrCodes.show(call, picture));
  }

  private void qrCodeWithLogo(String file, String operationId, String summary, Picture picture) {
    route("POST", LINK + file, operationId, summary)
        .describe(
            "The body is the logo, a PNG file of at most 64 KiB and about one megapixel. It is"
                + " drawn in the center of the code and is not stored.")
        .needs(READ)
        .query(QrParameter.ALL)
        .body(Content.file(Picture.PNG.type()))
        .returns(200, List.of(Content.file(picture.type())))
        .problems(Problem.REFUSED)
        .handler((api, call) -> api.qrCodes.showWithLogo(call, picture));
  }

  private void icons() {
    route("GET", "/icons/{host}", "showIcon", "Get the icon of a site")
        .describe(
            "The response is 404 unless the server runs with -outbound and the site has an icon.")
        .needs(READ)
        .returns(200, ICON_TYPES.stream().map(Content::file).toList())
        .handler((api, call) -> api.icons.show(call));
  }

  private void clicks() {
    tag = "Clicks";
    List<Content> pageOrFile = new ArrayList<>(List.of(Content.json("ClickPage")));
    Stream.of(ClickFile.values()).forEach(file -> pageOrFile.add(Content.file(file.type())));
    route("GET", "/stats", "showStatistics", "Get click statistics")
        .needs(READ)
        .query(ClickParameter.OF_STATISTICS)
        .returns(200, "Statistics")
        .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.BUSY, Problem.NOT_SUPPORTED)
        .handler((api, call) -> api.clicks.statistics(call));
    route("GET", "/stats/live", "followClicks", "Stream click totals as server-sent events")
        .needs(READ)
        .query(ClickParameter.CODE, ClickParameter.DOMAIN, ClickParameter.TAG)
        .returns(200, List.of(Content.file(LiveClicks.TYPE, "ClickEvents")))
        .problems(Problem.BUSY, Problem.NOT_SUPPORTED)
        .streams(Streaming.EVENTS, (api, call, stream) -> api.clicks.follow(call, stream))
        .handler((api, call) -> api.clicks.liveHead(call));
    route("GET", "/clicks", "listClicks", "List or download individual clicks")
        .describe(
            "JSON pages are sorted newest first. If the Accept header requests a file "
                + "format, the response has all matching clicks, grouped by link.")
        .needs(READ)
        .query(ClickParameter.OF_LIST)
        .returns(200, pageOrFile, CONTENT_DISPOSITION)
        .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.BUSY, Problem.NOT_SUPPORTED)
        .streamsIf((_, accept) -> ClickFile.accepted(accept).isPresent())
        .streams(Streaming.FILE, (api, call, stream) -> api.clicks.writeFile(call, stream))
        .handler((api, call) -> api.clicks.list(call));
    route("DELETE", "/clicks", "deleteClicks", "Permanently delete clicks")
        .describe("Deletes a link's clicks, the orphan visits, or one visitor's clicks on one day.")
        .needs(WRITE)
        .query(ClickParameter.OF_DELETION)
        .returns(200, "DeletedClicks")
        .returns(204)
        .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN, Problem.NOT_SUPPORTED)
        .handler((api, call) -> api.clicks.delete(call));
  }

  private void shares() {
    tag = "Shares";
    route("GET", "/shares", "listShares", "List shared statistics")
        .describe("This also needs the read scope.")
        .needs(WRITE)
        .guard(CAN_READ)
        .query(SharesResource.PARAMETERS)
        .returns(200, "ShareList")
        .handler((api, call) -> api.shares.list(call));
    route("POST", "/shares", "createShare", "Share the statistics of a link or tag")
        .describe("This also needs the read scope. The share stays valid until it is revoked.")
        .needs(WRITE)
        .guard(CAN_READ)
        .body(Content.json("NewShare"))
        .returns(201, "Share")
        .problems(Problem.NO_ROOM, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.shares.create(call));
    route("DELETE", "/shares/{id}", "revokeShare", "Revoke a share")
        .describe("This also needs the read scope.")
        .needs(WRITE)
        .guard(CAN_READ)
        .returns(204)
        .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.shares.revoke(call));
    route("GET", "/shared-stats", "showSharedStatistics", "Get the statistics of a share")
        .describe("Only whole days and some breakdowns are available.")
        .anonymous()
        .headers(SharedStatisticsResource.TOKEN)
        .query(SharedStatisticsResource.PARAMETERS)
        .returns(200, "Statistics")
        .problems(Problem.NOT_FOUND, Problem.REFUSED, Problem.BUSY)
        .handler((api, call) -> api.sharedStatistics.show(call));
  }

  private void utmTemplates() {
    tag = "UTM templates";
    route("GET", "/utm-templates", "listUtmTemplates", "List UTM templates")
        .returns(200, "UtmTemplateList")
        .handler((api, _) -> api.utmTemplates.list());
    route("PUT", "/utm-templates/{name...}", "saveUtmTemplate", "Create or replace a UTM template")
        .needs(WRITE)
        .guard(REFUSES_MEMBERS)
        .body(Content.json("UtmParameters"))
        .returns(200, "UtmTemplate")
        .problems(Problem.NO_ROOM, Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.utmTemplates.save(call));
    route("DELETE", "/utm-templates/{name...}", "deleteUtmTemplate", "Delete a UTM template")
        .needs(WRITE)
        .guard(REFUSES_MEMBERS)
        .returns(204)
        .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.utmTemplates.delete(call));
  }

  private void tags() {
    tag = "Tags";
    route("GET", "/tags", "listTags", "List tags with their link counts")
        .needs(READ)
        .query(ListParameter.LIMIT, ListParameter.CURSOR, ListParameter.SEARCH)
        .returns(200, "TagPage")
        .problems(Problem.BUSY)
        .handler((api, call) -> api.tags.list(call));
    route("PATCH", "/tags/{tag...}", "renameTag", "Rename a tag")
        .describe("This does not create new versions of the tagged links.")
        .needs(WRITE)
        .guard(TAG_IS_WRITABLE)
        .body(Content.mergePatch("TagChange"))
        .returns(200, "Tag")
        .returns(204)
        .problems(Problem.TAG_TAKEN, Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.tags.rename(call));
    route("DELETE", "/tags/{tag...}", "deleteTag", "Remove a tag from all links")
        .describe("This does not create new versions of the tagged links.")
        .needs(WRITE)
        .guard(TAG_IS_WRITABLE)
        .returns(204)
        .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .handler((api, call) -> api.tags.delete(call));
  }

  private void owners() {
    tag = "Owners";
    route("GET", "/owners", "listOwners", "Find users and groups that can own links")
        .describe("This needs the create or write scope, without limits on domains or tags.")
        .guard((_, call) -> OwnersResource.requireDirectoryAccess(call.credential()))
        .query(OwnersResource.PARAMETERS)
        .returns(200, "OwnerList")
        .problems(Problem.FORBIDDEN)
        .handler((api, call) -> api.owners.list(call));
    route("POST", "/owners/handover", "handOverLinks", "Give all links of one owner to another")
        .describe("Includes the trash. Repeat the request until \"done\" is true.")
        .needs(WRITE)
        .guard(REFUSES_MEMBERS)
        .body(Content.json("Handover"))
        .returns(200, "HandoverStep")
        .problems(Problem.REFUSED, Problem.BUSY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .audit(AuditAction.USER_LINKS_HANDED_OVER, "from", "to", "changed")
        .handler((api, call) -> api.owners.handOver(call, call.credential()));
  }

  private void domains() {
    tag = "Domains";
    route("GET", "/domains", "listDomains", "List domains")
        .needs(READ)
        .returns(200, "DomainList")
        .handler((api, call) -> api.domains.list(call));
    route("POST", "/domains", "makeDomain", "Add a domain")
        .needs(ADMIN)
        .body(Content.json("NewDomain"))
        .returns(201, "Domain", LOCATION)
        .problems(
            Problem.FORBIDDEN,
            Problem.DOMAIN_EXISTS,
            Problem.REFUSED,
            Problem.NOT_SAVED,
            Problem.OUTCOME_UNKNOWN)
        .audit(AuditAction.DOMAIN_CREATED, AuditSubject.DOMAIN)
        .handler((api, call) -> api.domains.create(call));
    route("GET", "/domains/{name...}", "showDomain", "Get a domain")
        .needs(READ)
        .returns(200, "Domain")
        .handler((api, call) -> api.domains.show(call));
    route("PATCH", "/domains/{name...}", "editDomain", "Update a domain")
        .needs(ADMIN)
        .body(Content.mergePatch("DomainChange"))
        .returns(200, "Domain")
        .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .audit(AuditAction.DOMAIN_UPDATED, AuditSubject.DOMAIN)
        .handler((api, call) -> api.domains.change(call));
    route("DELETE", "/domains/{name...}", "removeDomain", "Delete a domain that has no links")
        .needs(ADMIN)
        .returns(204)
        .problems(
            Problem.FORBIDDEN, Problem.DOMAIN_IN_USE, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
        .audit(AuditAction.DOMAIN_DELETED, AuditSubject.DOMAIN)
        .handler((api, call) -> api.domains.remove(call));
  }

  private void transfer() {
    tag = "Transfer";
    Stream<String> exportTypes =
        Stream.of(ExportFormat.values()).map(ExportFormat::type).distinct();
    route("POST", "/import", "importLinks", "Import links from a file")
        .describe("The response is sent when all rows have been processed.")
        .needs(ADMIN)
        .query(ImportParameter.ALL)
        .body(ImportResource.TYPES.stream().map(Content::file).toArray(Content[]::new))
        .returns(200, "Job", LOCATION)
        .problems(Problem.NOT_FINISHED)
        .auditExempt("The import records each user, key and domain that it creates.")
        .upload((api, call, stream) -> api.imports.run(stream, call.credential()));
    route("GET", "/export", "exportLinks", "Export all links or clicks")
        .needs(READ)
        .query(ExportParameter.ALL)
        .returns(200, exportTypes.map(Content::file).toList(), CONTENT_DISPOSITION, LOCATION)
        .problems(Problem.FORBIDDEN)
        .streams(Streaming.FILE, (api, call, stream) -> api.exports.run(stream, call.credential()))
        .handler((_, call) -> ExportResource.head(call));
  }

  private void jobs() {
    tag = "Jobs";
    route("GET", "/jobs", "listJobs", "List running and recent jobs")
        .describe("A job is an import, an export, a backup or an undo.")
        .needs(ADMIN)
        .returns(200, "JobList")
        .handler((api, _) -> api.jobs.list());
    route("GET", "/jobs/{id}", "showJob", "Get the progress or result of a job")
        .needs(ADMIN)
        .pathGuard((api, call) -> api.jobs.requireJob(call))
        .returns(200, "Job")
        .handler((api, call) -> api.jobs.show(call));
    route("DELETE", "/jobs/{id}", "cancelJob", "Cancel a job")
        .describe("The changes that the job has already made are kept.")
        .needs(ADMIN)
        .returns(202, "Job")
        .handler((api, call) -> api.jobs.cancel(call));
    route("GET", "/jobs/{id}/report", "jobReport", "Get the report of an import or undo")
        .needs(ADMIN)
        .returns(200, List.of(Content.rows("JobRow")))
        .streams(Streaming.FILE, (api, call, stream) -> api.jobs.report(call, stream))
        .handler((api, call) -> api.jobs.reportHead(call));
    route("POST", "/jobs/{id}/undo", "undoJob", "Undo an import or an earlier undo")
        .describe("Links that have changed since the job ran are skipped.")
        .needs(ADMIN)
        .query(ImportParameter.OF_UNDO)
        .returns(202, "Job", LOCATION)
        .problems(Problem.NOT_UNDOABLE)
        .handler((api, call) -> api.jobs.undo(call));
  }

  private void server() {
    tag = "Server";
    route("GET", "/server", "showServer", "Get the health and settings of the server")
        .needs(ADMIN)
        .returns(200, "Server")
        .handler((api, _) -> api.server.show());
    route("GET", "/audit-log", "listAuditEvents", "List the events of the audit log")
        .describe(
            "The newest event comes first. Repeat with the returned cursor until \"next\" is null.")
        .needs(ADMIN)
        .query(AuditLogResource.PARAMETERS)
        .returns(200, "AuditPage")
        .handler((api, call) -> api.auditLog.list(call));
    route("POST", "/backup", "startBackup", "Start a backup")
        .describe("Updates the backup in the directory set by -backup-dir.")
        .needs(ADMIN)
        .returns(202, "Job", LOCATION)
        .problems(Problem.NO_BACKUP_DIRECTORY)
        .audit(AuditAction.DATA_BACKUP_STARTED, "id")
        .handler((api, call) -> api.backups.start(call));
  }
}
