package gotourl.api.link;

import static gotourl.access.Scope.ADMIN;
import static gotourl.access.Scope.CREATE;
import static gotourl.access.Scope.READ;
import static gotourl.access.Scope.WRITE;
import static gotourl.api.openapi.Operation.ResponseHeader.CONTENT_DISPOSITION;
import static gotourl.api.openapi.Operation.ResponseHeader.ETAG;
import static gotourl.api.openapi.Operation.ResponseHeader.LOCATION;
import static gotourl.api.openapi.Operation.ResponseHeader.REPLAYED;
import static gotourl.api.openapi.Operation.ResponseHeader.WARNING;

import gotourl.access.CreationQuotas;
import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Guard;
import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.ApiRoute.Streaming;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.endpoint.RouteGuards;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.openapi.Operation.Content;
import gotourl.api.server.Features;
import gotourl.audit.AuditAction;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.link.redirect.Explainer;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.owner.OwnerDirectory;
import gotourl.qr.ImageFormat;
import gotourl.qr.QrArchive;
import gotourl.reference.References;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import java.util.List;

/** The API of links, with their tags, owners and UTM templates. */
public final class LinkApi {

  private final LinksResource links;
  private final BulkCreation bulk;
  private final BulkChange changes;
  private final ApplyApi apply;
  private final LinkResource link;
  private final LinkHistoryResource versions;
  private final ExplainResource explanation;
  private final SimulationResource simulations;
  private final LookupResource lookup;
  private final QrCodeResource qrCodes;
  private final QrArchiveResource qrArchives;
  private final LinksCsvResource csv;
  private final IconResource icons;
  private final TagsResource tags;
  private final HostResource hosts;
  private final OwnersResource owners;
  private final UtmTemplatesResource utmTemplates;

  public LinkApi(
      LinkService links,
      LinkClicks totals,
      Ranking ranking,
      IdempotentCreation retries,
      Explainer explainer,
      Passwords passwords,
      CreationQuotas quotas,
      OwnerDirectory directory,
      References references,
      Transfer transfer,
      Features features,
      ListFilters filters,
      QueryPool queries) {
    ShortUrls urls = filters.urls();
    ResultMapper mapper =
        new ResultMapper(
            urls, links::states, links.brokenLinks(), totals, directory, features.places());
    LinkCreation creation = new LinkCreation(passwords, quotas, urls.domains());
    this.links = new LinksResource(creation, retries, mapper, filters, ranking, queries);
    this.bulk = new BulkCreation(creation, mapper, urls, transfer::overlay);
    this.changes = new BulkChange(passwords, mapper, urls, transfer::overlay);
    this.apply = new ApplyApi(creation, bulk, passwords, mapper, totals, urls);
    this.link = new LinkResource(passwords, mapper, directory);
    this.versions = new LinkHistoryResource(mapper);
    this.explanation = new ExplainResource(explainer);
    this.simulations = new SimulationResource(mapper);
    this.lookup = new LookupResource(mapper, urls);
    this.qrCodes = new QrCodeResource(passwords, urls);
    SelectedLinks selected = new SelectedLinks();
    this.qrArchives = new QrArchiveResource(selected, urls);
    this.csv = new LinksCsvResource(selected, transfer);
    this.icons = new IconResource(features.icons());
    this.tags = new TagsResource(links.tags(), references);
    this.hosts = new HostResource(links.changes().hostDisabling());
    this.owners = new OwnersResource(mapper::of, references);
    this.utmTemplates = new UtmTemplatesResource(links.documents());
  }

  /** Returns the routes of {@code goto apply}, which create links as these do. */
  public ApplyApi apply() {
    return apply;
  }

  public static final class Routes extends RouteGroup<LinkApi> {

    /**
     * The path of a link. Slashes in a short code need to be percent-encoded only if the code
     * starts with a slash or ends with the name of a sub-route, such as "/explain".
     */
    private static final String LINK = "/links/{shortCode...}";

    private static final String BULK =
        """
        The response has one result per row, in the same order. A row has up to 64 KiB, and \
        succeeds or fails on its own. Empty lines count as rows but have no result. Read the \
        response while you send the request, or send "Prefer: wait=30". If the body is cut off or \
        stalls, the server stops or the caller loses access, the last result names the first row \
        that was not processed. Send Content-Length, so that the server can detect a truncated \
        body. If the client disconnects, rows whose results it has not read may have been saved. \
        Eight bulk requests, imports and downloads can run at once, plus one for callers who can \
        write and one for admins.\
        """;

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

    private static final Guard<LinkApi> LINK_IS_WRITABLE =
        (_, call) -> call.access().requireWrite(call.link());

    private static final Guard<LinkApi> TAG_IS_WRITABLE =
        (_, call) -> call.access().tags().requireChange(call.variable("tag"));

    public Routes() {
      links();
      byExternalId();
      linkDetails();
      icons();
      utmTemplates();
      tags();
      owners();
    }

    @Override
    public List<JsonType<?>> schemas() {
      JsonType<?> row = BulkChange.row();
      return List.of(
          LinkJson.LINK,
          LinkJson.NEW_LINK,
          LinkJson.NEW_LINK.list().with("maxItems", BulkCreation.MAX_LINKS).named("NewLinks"),
          LinkJson.CHANGE,
          LinkJson.page(LinkJson.LINK),
          LinkJson.HISTORY,
          ExplainResource.Json.EXPLANATION,
          SimulationResource.Json.REQUEST,
          SimulationResource.Json.RESULTS,
          LookupResource.Json.RESULT,
          QrArchiveInput.JSON,
          LinksCsvResource.SELECTION,
          HostResource.Json.DISABLED,
          row,
          row.list().named("LinkRows"),
          RowResultWriter.RESULT,
          RowResultWriter.RESULT.list().named("RowResults"),
          TagsResource.Json.TAG,
          TagsResource.Json.PAGE,
          TagsResource.Json.CHANGE,
          EffectsJson.EFFECT,
          EffectsJson.LIST,
          OwnersResource.Json.HANDOVER,
          OwnersResource.Json.STEP,
          OwnersResource.Json.LIST,
          UtmTemplatesResource.Json.TEMPLATE,
          UtmTemplatesResource.Json.PARAMETERS,
          UtmTemplatesResource.Json.LIST);
    }

    private void links() {
      section = Section.LINKS;
      route("GET", "/links", "listLinks", "List links")
          .describe(
              """
              Repeat with the returned cursor until "next" is null. Earlier pages can be short or \
              empty, because a page ends early when a search takes long or after about 2 MiB of \
              links. A link that exists throughout appears on exactly one page, unless the list \
              is sorted by clicks or visits.\
              """)
          .needs(READ)
          .query(ListParameter.values())
          .returns(200, "LinkPage")
          .problems(Problem.BUSY)
          .compressible()
          .handler((api, call) -> api.links.list(call));
      route("POST", "/links", "createLink", "Create a link")
          .describe(BulkCreation.ADVICE + " For any number of links, send NDJSON here. " + BULK)
          .ifTooLarge(BulkCreation.ADVICE)
          .needs(CREATE)
          .query(CreationQuery.REUSE)
          .headers(CreationQuery.RETRY_KEY)
          .query(CreationQuery.DRY_RUN)
          .body(Content.json("NewLink"), Content.rows("NewLink"))
          .returns(
              200,
              List.of(Content.json("Link"), Content.rows("RowResult")),
              ETAG,
              LOCATION,
              WARNING)
          .returns(201, "Link", ETAG, LOCATION, REPLAYED, WARNING)
          .problems(Problem.CODE_TAKEN, Problem.RETRY_IN_HAND, Problem.RETRY_GONE, Problem.REFUSED)
          .problems(
              Problem.EXTERNAL_ID_TAKEN,
              Problem.RETRY_KEY_REUSED,
              Problem.QUOTA_USED_UP,
              Problem.NOT_SAVED,
              Problem.OUTCOME_UNKNOWN)
          .streamsIf((contentType, _) -> ContentTypes.isOf(contentType, ContentTypes.NDJSON))
          .streams(Streaming.ROWS, (api, call, stream) -> api.bulk.runLines(call, stream))
          .handler((api, call) -> api.links.create(call));
      route("POST", "/bulk-links", "createLinks", "Create up to 1,000 links")
          .describe(
              """
              The response has one result per link, in the same order. Each link has up to 64 KiB, \
              and succeeds or fails on its own. An array that is too long or incomplete creates \
              no link. If the server stops or the caller loses access, the last result names the \
              first row that was not processed. Give each link an externalId, so that the request \
              is safe to repeat.\
              """)
          .needs(CREATE)
          .query(CreationQuery.REUSE, CreationQuery.DRY_RUN)
          .body(Content.json("NewLinks"))
          .returns(200, "RowResults")
          .problems(Problem.TOO_LARGE)
          .streams(Streaming.ROWS, (api, call, stream) -> api.bulk.runArray(call, stream));
      linkRead(LINK, "getLink", "Get a link")
          .describe(
              """
              The ETag is the link's version, and weak ETags never match. State, visits, clicks \
              and tag names can change without a new version, so a link with dates, maxVisits, \
              tags or clicks never returns 304. Neither does any link on a server that checks for \
              broken links. An alias or a previous code is returned with movedTo and with its link's \
              current target and redirect settings, and never returns 304.\
              """)
          .handler((api, call) -> api.link.show(call));
      linkChange("PATCH", LINK, "updateLink", "Update a link")
          .describe(
              """
              The body is a JSON Merge Patch (RFC 7396). An edit that changes nothing creates no \
              version, and a change of the short code is safe to repeat. A title in the body counts \
              as typed even if it is unchanged, so omit it to let it follow the target. If-Match \
              also accepts the version before a title that the server has fetched. A caller without \
              the read scope gets 204.\
              """)
          .query(CreationQuery.DRY_RUN)
          .body(Content.mergePatch("LinkChange"))
          .returns(200, "Link", ETAG, WARNING)
          .problems(
              Problem.CODE_TAKEN,
              Problem.EXTERNAL_ID_TAKEN,
              Problem.IN_BIN,
              Problem.MOVED,
              Problem.REFUSED)
          .handler((api, call) -> api.link.edit(call));
      linkChange(
              "DELETE",
              LINK,
              "deleteLink",
              "Move a link to the trash, or delete it permanently",
              RemoveParameter.values())
          .describe(
              """
              Moving a link to the trash is safe to repeat. The link can still be read there. \
              Deleting an alias or a previous code leaves its link with all its clicks and \
              versions, so purging one has the warning link-remains. The warning clicks-dropped \
              means that the link has reached its limit of deleted codes, and has given up the oldest.\
              """)
          .handler((api, call) -> api.link.remove(call));
      linkChange("POST", LINK + "/restore", "restoreLink", "Restore a link from the trash")
          .describe("This has no effect if the link is not in the trash.")
          .returns(200, "Link", ETAG, WARNING)
          .problems(Problem.REFUSED, Problem.CODE_TAKEN)
          .handler((api, call) -> api.link.restoreFromTrash(call));
      route("POST", "/changes", "updateLinks", "Update or delete many links")
          .describe(
              """
              Each row has a shortCode, an optional domain, and either the fields to change or \
              "remove". Rows for the same link are applied in order. A JSON array gets an array as \
              its response, after the last row.\
              """
                  + " "
                  + BULK)
          .needs(WRITE)
          .pathGuard((_, call) -> call.access().require(WRITE))
          .query(CreationQuery.DRY_RUN)
          .body(Content.json("LinkRows"), Content.rows("LinkRow"))
          .returns(200, List.of(Content.json("RowResults"), Content.rows("RowResult")))
          .streams(Streaming.ROWS, (api, call, stream) -> api.changes.run(call, stream));
      route("POST", "/hosts/{host}/disable", "disableHost", "Disable all links to a host")
          .describe(
              """
              Saves a disabled version of each link whose longUrl, rule, template or expiredUrl is \
              on the host or a subdomain, also in the trash. To see the links first, list them with \
              targetHost. A request works for up to ten seconds, starting with the oldest \
              links. Repeat with the returned cursor until "next" is null. To reject new links to \
              the host as well, use the setting -blocklist.\
              """)
          .needs(ADMIN)
          .query(ListParameter.CURSOR)
          .returns(200, "DisabledLinks")
          .problems(Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .handler((api, call) -> api.hosts.disable(call));
    }

    private void byExternalId() {
      String path = "/external-ids/{externalId...}";
      linkRead(path, "getLinkByExternalId", "Get a link by its external ID")
          .describe("This also finds a link in the trash.")
          .handler((api, call) -> api.link.show(call));
      linkChange("PATCH", path, "updateLinkByExternalId", "Update a link by its external ID")
          .query(CreationQuery.DRY_RUN)
          .body(Content.mergePatch("LinkChange"))
          .returns(200, "Link", ETAG, WARNING)
          .problems(Problem.CODE_TAKEN, Problem.EXTERNAL_ID_TAKEN, Problem.IN_BIN, Problem.REFUSED)
          .handler((api, call) -> api.link.edit(call));
      linkChange(
              "DELETE",
              path,
              "deleteLinkByExternalId",
              "Delete a link by its external ID",
              RemoveParameter.values())
          .describe("A link in the trash keeps its ID until it is permanently deleted.")
          .handler((api, call) -> api.link.remove(call));
    }

    private void linkDetails() {
      route("GET", LINK + "/history", "listLinkVersions", "List the versions of a link")
          .describe("This includes the versions from before a change of the short code or domain.")
          .needs(READ)
          .returns(200, "LinkHistory")
          .problems(Problem.BUSY)
          .handler((api, call) -> api.versions.list(call));
      linkChange(
              "POST",
              LINK + "/history/{version}/restore",
              "restoreLinkVersion",
              "Restore a version")
          .describe(
              """
              Saves the old content as a new version. A private link stays private, and a link \
              keeps its password. If it has none but the old version had one, it gets its latest \
              password back. If the link is enabled again, or its dates or visit limit are relaxed, \
              the response has the warning more-public.\
              """)
          .returns(200, "Link", ETAG, WARNING)
          .problems(Problem.REFUSED, Problem.CODE_TAKEN)
          .handler((api, call) -> api.versions.restore(call));
      linkChange("POST", LINK + "/broken/dismissal", "dismissBrokenMark", "Dismiss a broken mark")
          .describe(
              """
              This holds until the target or the failure changes. The response is 404 if the link \
              has no mark.\
              """)
          .returns(200, "Link", ETAG)
          .handler((api, call) -> api.link.setDismissed(call, true));
      linkChange(
              "DELETE", LINK + "/broken/dismissal", "restoreBrokenMark", "Show a broken mark again")
          .returns(200, "Link", ETAG)
          .handler((api, call) -> api.link.setDismissed(call, false));
      route("GET", LINK + "/explain", "explainLink", "Simulate a visit to a link")
          .describe(
              """
              Shows where the visitor would be redirected, and which rule applies. The visitor has \
              no IP address, so address conditions never match, and share conditions are evaluated \
              as for a client on a Unix socket.\
              """)
          .needs(READ)
          .query(ExplainParameter.values())
          .returns(200, "LinkExplanation")
          .handler((api, call) -> api.explanation.explain(call));
      route("POST", "/simulations", "simulateVisits", "Simulate requests for URLs")
          .describe(
              """
              Shows the response to an anonymous visitor for each URL, without counting it. The \
              caller must be able to read all links.\
              """)
          .needs(READ)
          .guard(RouteGuards.readsAllLinks())
          .body(Content.json("SimulationRequest"))
          .returns(200, "SimulationResults")
          .problems(Problem.FORBIDDEN, Problem.REFUSED)
          .handler((api, call) -> api.simulations.simulate(call));
      route("GET", "/lookup", "lookUpLinks", "Find the links that a typed text leads to")
          .describe(
              """
              Resolves the text as a redirect would, and suggests similar codes if it leads to no \
              active link. This does not count as a visit.\
              """)
          .needs(READ)
          .query(LookupResource.PARAMETERS)
          .returns(200, "Lookup")
          .handler((api, call) -> api.lookup.find(call));
      qrCode("/qr.svg", "getQrSvg", "Get the QR code of a link as SVG", ImageFormat.SVG);
      qrCode("/qr.png", "getQrPng", "Get the QR code of a link as PNG", ImageFormat.PNG);
      qrCodeWithLogo(
          "/qr.svg", "getQrSvgWithLogo", "Draw a QR code with a logo as SVG", ImageFormat.SVG);
      qrCodeWithLogo(
          "/qr.png", "getQrPngWithLogo", "Draw a QR code with a logo as PNG", ImageFormat.PNG);
      route("GET", "/qr.svg", "previewQrSvg", "Preview the QR code of a link before creating it")
          .describe("The response does not depend on whether the short code is already in use.")
          .needs(CREATE)
          .query(QrCodeResource.PREVIEW_PARAMETERS)
          .headers(IF_NONE_MATCH)
          .returns(200, List.of(Content.file(ImageFormat.SVG.type())), ETAG)
          .returns(304, ETAG)
          .problems(Problem.REFUSED)
          .handler((api, call) -> api.qrCodes.preview(call));
      route("POST", "/qr.zip", "getQrZip", "Download the QR codes of many links as a ZIP file")
          .describe(
              """
              Each image is named after its short code, and is in a folder for its host if the \
              links have several domains. The file index.csv lists each image with its short URL. \
              It starts with a byte order mark if it has titles, or a file name that is not ASCII. \
              If a link is not found, the response is 422. The body may have up to 512 KiB.\
              """)
          .needs(READ)
          .query(QrArchiveResource.PARAMETERS)
          .body(Content.json("QrCodes"))
          .returns(200, List.of(Content.file(QrArchive.CONTENT_TYPE)), CONTENT_DISPOSITION)
          .problems(Problem.REFUSED, Problem.TOO_LARGE)
          .streams(Streaming.FILE, (api, call, stream) -> api.qrArchives.write(call, stream));
      route("POST", "/links.csv", "getLinksCsv", "Download selected links as CSV")
          .describe(
              """
              The file has the same columns as the CSV export of all links, and the rows of the \
              selected links in the same order, even if they are in the trash. An alias \
              or a previous code selects its link. If a link is not found, the response is 422. \
              The body may have up to 512 KiB.\
              """)
          .needs(READ)
          .body(Content.json("LinkSelection"))
          .returns(200, List.of(Content.file(ExportFormat.CSV.type())), CONTENT_DISPOSITION)
          .problems(Problem.REFUSED, Problem.TOO_LARGE)
          .compressible()
          .streams(Streaming.FILE, (api, call, stream) -> api.csv.write(call, stream));
    }

    /** Adds a route that returns one link, and supports conditional requests. */
    private ApiRoute<LinkApi> linkRead(String path, String operationId, String summary) {
      return route("GET", path, operationId, summary)
          .needs(READ)
          .query(ListParameter.DAYS, ListParameter.ZONE)
          .headers(IF_MATCH, IF_NONE_MATCH)
          .returns(200, "Link", ETAG)
          .returns(304, ETAG)
          .problems(Problem.OUTDATED);
    }

    /** Adds a route that changes one link. A caller without read access gets 204 on success. */
    private ApiRoute<LinkApi> linkChange(
        String method, String path, String operationId, String summary, RequestField... query) {
      return route(method, path, operationId, summary)
          .needs(WRITE)
          .guard(LINK_IS_WRITABLE)
          .query(query)
          .headers(IF_MATCH)
          .returns(204, WARNING)
          .problems(Problem.OUTDATED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN);
    }

    private void qrCode(String file, String operationId, String summary, ImageFormat format) {
      route("GET", LINK + file, operationId, summary)
          .needs(READ)
          .query(QrParameter.ALL)
          .headers(IF_NONE_MATCH)
          .returns(200, List.of(Content.file(format.type())), ETAG)
          .returns(304, ETAG)
          .handler((api, call) -> api.qrCodes.show(call, format));
    }

    private void qrCodeWithLogo(
        String file, String operationId, String summary, ImageFormat format) {
      route("POST", LINK + file, operationId, summary)
          .describe(
              """
              The body is the logo, a PNG file of at most 64 KiB and about one megapixel. It is \
              drawn in the center of the code and is not stored. It keeps its aspect ratio and \
              covers at most a tenth of the modules, and transparent parts show the background \
              color. Color profiles are ignored in PNG output. The server draws one logo at a \
              time, and returns 503 to a request that has waited for three seconds.\
              """)
          .needs(READ)
          .query(QrParameter.ALL)
          .body(Content.file(ImageFormat.PNG.type()))
          .returns(200, List.of(Content.file(format.type())))
          .problems(Problem.REFUSED)
          .handler((api, call) -> api.qrCodes.showWithLogo(call, format));
    }

    private void icons() {
      route("GET", "/icons/{host}", "getIcon", "Get the icon of a site")
          .describe(
              """
              The response is 404 unless the server runs with -outbound, the site has an icon, and \
              it arrives within two seconds.\
              """)
          .needs(READ)
          .returns(200, ICON_TYPES.stream().map(Content::file).toList())
          .handler((api, call) -> api.icons.show(call));
    }

    private void utmTemplates() {
      section = Section.UTM_TEMPLATES;
      route("GET", "/utm-templates", "listUtmTemplates", "List UTM templates")
          .returns(200, "UtmTemplateList")
          .handler((api, _) -> api.utmTemplates.list());
      route(
              "PUT",
              "/utm-templates/{name...}",
              "saveUtmTemplate",
              "Create or replace a UTM template")
          .describe(
              """
              A template is a set of UTM parameters that the dashboard offers to every user, and \
              changing it changes no link. Its name ignores case. The caller must be able to \
              change all links. Templates and shares have a common size limit, of which members \
              and restricted keys can fill 80%, and only admins the last 10%.\
              """)
          .needs(WRITE)
          .guard(RouteGuards.changesAllLinks())
          .body(Content.json("UtmParameters"))
          .returns(200, "UtmTemplate")
          .problems(Problem.NO_ROOM, Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .handler((api, call) -> api.utmTemplates.save(call));
      route("DELETE", "/utm-templates/{name...}", "deleteUtmTemplate", "Delete a UTM template")
          .needs(WRITE)
          .guard(RouteGuards.changesAllLinks())
          .returns(204)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .handler((api, call) -> api.utmTemplates.delete(call));
    }

    private void tags() {
      section = Section.TAGS;
      route("GET", "/tags", "listTags", "List tags with their link counts")
          .needs(READ)
          .guard(RouteGuards.listsTags())
          .query(
              ListParameter.LIMIT,
              ListParameter.CURSOR,
              ListParameter.SEARCH,
              ListParameter.GROUP_CODES)
          .returns(200, "TagPage")
          .problems(Problem.BUSY)
          .compressible()
          .handler((api, call) -> api.tags.list(call));
      route("PATCH", "/tags/{tag...}", "updateTag", "Rename a tag")
          .describe(
              "This does not create new versions of the tagged links. It is refused while a valid API key is limited to only one of the two names.")
          .needs(WRITE)
          .guard(TAG_IS_WRITABLE)
          .body(Content.mergePatch("TagChange"))
          .returns(200, "Tag", WARNING)
          .returns(204, WARNING)
          .problems(
              Problem.TAG_TAKEN,
              Problem.TAG_IN_USE,
              Problem.REFUSED,
              Problem.NOT_SAVED,
              Problem.OUTCOME_UNKNOWN)
          .auditExempt("it records only the shares that it has to revoke after a failure")
          .handler((api, call) -> api.tags.rename(call));
      route("DELETE", "/tags/{tag...}", "deleteTag", "Remove a tag from all links")
          .describe(
              "This revokes the tag's shares. It does not create new versions of the tagged links.")
          .needs(WRITE)
          .guard(TAG_IS_WRITABLE)
          .query(EffectsJson.DRY_RUN)
          .returns(200, "Effects")
          .returns(204, WARNING)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.TAG_DELETED, "tag")
          .handler((api, call) -> api.tags.delete(call));
    }

    private void owners() {
      section = Section.OWNERS;
      route("GET", "/owners", "listOwners", "Find users and groups that can own links")
          .describe(
              "This needs the create or write scope. It is refused to an API key that is limited to domains or tags. A user who is limited to domains finds only the people who can work there.")
          .guard(RouteGuards.listsOwners())
          .query(OwnersResource.PARAMETERS)
          .returns(200, "OwnerList")
          .problems(Problem.FORBIDDEN)
          .handler((api, call) -> api.owners.list(call));
      route("POST", "/owners/handover", "handOverLinks", "Give all links of one owner to another")
          .describe(
              """
              Includes the trash. A request works for about three seconds, so repeat it until \
              "done" is true. A caller who is limited to domains or tags hands over only the links \
              that it can access. The owner's shares follow if they keep working.\
              """)
          .needs(WRITE)
          .guard(RouteGuards.changesLinksOfOthers())
          .query(EffectsJson.DRY_RUN)
          .body(Content.json("Handover"))
          .returns(200, "HandoverStep")
          .problems(Problem.REFUSED, Problem.BUSY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.USER_LINKS_HANDED_OVER, "from", "to", "changed", "shares")
          .handler((api, call) -> api.owners.handOver(call, call.access()));
    }
  }
}
