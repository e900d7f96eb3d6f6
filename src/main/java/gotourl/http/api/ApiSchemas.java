package gotourl.http.api;

import gotourl.http.api.LinkField.Purpose;
import gotourl.http.api.audit.AuditLogResource;
import gotourl.http.api.click.ClickPage;
import gotourl.http.api.click.StatisticsResponse;
import gotourl.http.api.job.JobJson;
import gotourl.http.api.key.KeyRegistration;
import gotourl.http.api.key.RegisteredKeys;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.http.api.owner.OwnerJson;
import gotourl.http.api.user.IdentityResource;
import gotourl.http.api.user.PasskeyJson;
import gotourl.http.api.user.UserJson;
import gotourl.http.api.user.VisitTokensResource;
import gotourl.http.api.webhook.WebhookField;
import gotourl.http.api.webhook.WebhookJson;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.document.UtmTemplate;
import gotourl.link.rule.Rules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The named schemas of the OpenAPI document. Request schemas are closed, because unknown fields are
 * rejected. Response schemas are open, so that validating clients also work with later versions.
 */
final class ApiSchemas {

  private static final String CURSOR =
      """
      {"type": ["string", "null"], "description": "The cursor for the next request. Null if there are no more results."}
      """;

  private final Map<String, String> schemas = new LinkedHashMap<>();

  private ApiSchemas() {}

  static Map<String, String> all() {
    ApiSchemas all = new ApiSchemas();
    all.links();
    all.rows();
    all.tags();
    all.schemas.putAll(OwnerJson.schemas());
    all.documents();
    all.domains();
    all.webhooks();
    all.secrets();
    all.schemas.putAll(UserJson.schemas());
    all.schemas.putAll(PasskeyJson.schemas());
    all.schemas.put("AuditPage", AuditLogResource.SCHEMA);
    all.others();
    return all.schemas;
  }

  private void links() {
    List<LinkField> all = List.of(LinkField.values());
    List<RequestField> shown = new ArrayList<>(only(all, LinkField::isShown));
    shown.addAll(OwnerJson.OF_LINK);
    shown.add(LinkView.BROKEN);
    response("Link", shown, only(all, LinkField::isAlwaysShown));
    request("NewLink", only(all, field -> field.isSetBy(Purpose.CREATE)), RequestField::isRequired);
    request("LinkChange", only(all, field -> field.isSetBy(Purpose.EDIT)), _ -> false);
    response(
        "LinkPage",
        List.of(new Spec("links", arrayOf("Link")), new Spec("next", CURSOR)),
        LinksResource.OPTIONAL_FIELDS);
    schemas.put(
        "LinkHistory",
        """
        {"type": "object", "required": ["versions"], "properties": {
          "versions": {"type": "array", "items": {"$ref": "#/components/schemas/Link"}, "description": "The stored versions, newest first."},
          "truncated": {"type": "boolean", "description": "Present and true if the response reached the limit of %s MiB, in which case older versions may be missing. They can still be restored."}}}
        """
            .formatted(LinkStore.MAX_VERSIONS_BYTES >> 20));
    schemas.put(
        "LinkExplanation", ExplainResource.SCHEMA.formatted(Rules.MAX_RULES, Rules.MAX_CONDITIONS));
    String disabled =
        "{\"type\": \"integer\", \"minimum\": 0, \"description\": \"The number of links that this request disabled.\"}";
    response("DisabledLinks", List.of(new Spec("disabled", disabled), new Spec("next", CURSOR)));
  }

  private void rows() {
    RequestField code = new Spec(LinkField.SHORT_CODE.label(), Schemas.TEXT);
    List<RequestField> row = new ArrayList<>(List.of(code));
    row.add(new Spec(RoutedCall.DOMAIN.name(), "{\"type\": [\"string\", \"null\"]}"));
    row.add(new Spec(BulkChange.REMOVE, BulkChange.REMOVE_SCHEMA));
    row.add(
        new Spec(
            BulkChange.NEW_CODE,
            "{\"type\": \"string\", \"description\": \"The new short code.\"}"));
    row.addAll(
        only(
            List.of(LinkField.values()),
            field -> field.isSetBy(Purpose.EDIT) && !field.equals(LinkField.SHORT_CODE)));
    request("LinkRow", row, code::equals);
    schemas.put("LinkRows", arrayOf("LinkRow"));
    schemas.put(
        "RowResult",
        """
        {"type": "object", "required": ["row", "status"], "description": "The result of one row.", "properties": {
          "row": {"type": "integer", "minimum": 1, "description": "The number of the row, starting at 1."},
          "status": {"type": "integer", "format": "int32", "description": "The HTTP status that a request for this row alone would have returned."},
          "shortCode": {"type": "string", "description": "The short code of the created, updated or deleted link."},
          "shortUrl": {"type": "string", "format": "uri", "description": "The short URL of the created or updated link."},
          "problem": {"$ref": "#/components/schemas/Problem"}}}
        """);
    schemas.put("RowResults", arrayOf("RowResult"));
  }

  private void tags() {
    String links =
        "{\"type\": \"integer\", \"minimum\": 0, \"description\": \"The number of links with this tag, excluding the trash.\"}";
    response("Tag", List.of(new Spec(TagsResource.NAME, Schemas.TEXT), new Spec("links", links)));
    response("TagPage", List.of(new Spec("tags", arrayOf("Tag")), new Spec("next", CURSOR)));
    request(
        "TagChange",
        List.of(new Spec(TagsResource.NAME, Schemas.text(1, TagName.MAX_CHARS))),
        _ -> false);
  }

  private void documents() {
    response("Share", SharesResource.RESPONSE_FIELDS);
    request("NewShare", SharesResource.REQUEST_FIELDS, _ -> false);
    response("ShareList", List.of(new Spec("shares", arrayOf("Share"))));
    List<Spec> template = new ArrayList<>(List.of(new Spec(UtmTemplate.NAME, Schemas.TEXT)));
    template.addAll(UtmTemplatesResource.PARAMETERS);
    response("UtmTemplate", template);
    request("UtmParameters", UtmTemplatesResource.PARAMETERS, _ -> false);
    response("UtmTemplateList", List.of(new Spec("templates", arrayOf("UtmTemplate"))));
  }

  private void domains() {
    List<DomainJsonField> all = List.of(DomainJsonField.values());
    response("Domain", all);
    request("NewDomain", all, RequestField::isRequired);
    request("DomainChange", only(all, DomainJsonField::isChangeable), _ -> false);
    response("DomainList", List.of(new Spec("domains", arrayOf("Domain"))));
  }

  private void webhooks() {
    response("Webhook", WebhookJson.WEBHOOK_FIELDS);
    response("WebhookWithSecret", WebhookJson.WEBHOOK_FIELDS, WebhookField.SECRET.spec());
    response("WebhookList", List.of(new Spec("webhooks", arrayOf("Webhook"))));
    request("NewWebhook", List.of(WebhookField.values()), RequestField::isRequired);
    request("WebhookChange", WebhookField.SETTINGS, _ -> false);
    response("Delivery", WebhookJson.DELIVERY_FIELDS);
    response("DeliveryDetails", WebhookJson.DELIVERY_FIELDS, WebhookJson.REQUEST);
    response("DeliveryList", List.of(new Spec("deliveries", arrayOf("Delivery"))));
  }

  private void secrets() {
    List<SecretField> all = List.of(SecretField.values());
    List<RequestField> shown = new ArrayList<>(all);
    shown.addAll(RegisteredKeys.RESPONSE_FIELDS);
    response("Secret", shown);
    response("MadeSecret", shown, new Spec(SecretsResource.VALUE, SecretsResource.VALUE_SCHEMA));
    List<RequestField> given = new ArrayList<>(only(all, SecretField::isSetByClient));
    given.addAll(KeyRegistration.REQUEST_FIELDS);
    request("NewSecret", given, RequestField::isRequired);
    schemas.put("SecretList", SecretsResource.LIST_SCHEMA);
    List<RequestField> session = new ArrayList<>(SecretField.OF_CREDENTIAL);
    session.addAll(OwnerJson.OF_SESSION);
    session.add(new Spec(SessionResource.PROOF, SessionResource.PROOF_SCHEMA));
    response(
        "Session",
        session,
        new Spec(SessionResource.CLUSTER, SessionResource.CLUSTER_SCHEMA),
        new Spec(SessionResource.FEATURES, Features.SCHEMA),
        SessionResource.BASE_URL,
        SessionResource.USER);
    schemas.put("SignIn", SessionResource.SIGN_IN_SCHEMA);
    schemas.put("IdentityRequest", IdentityResource.REQUEST_SCHEMA);
    schemas.put("IdentityRedirect", IdentityResource.RESPONSE_SCHEMA);
    schemas.put("SessionList", SessionsResource.SCHEMA);
    schemas.put("SignInLink", SignInLinkResource.SCHEMA);
    schemas.put("NewVisitToken", VisitTokensResource.REQUEST_SCHEMA);
    schemas.put("VisitToken", VisitTokensResource.RESPONSE_SCHEMA);
  }

  private void others() {
    schemas.put("Statistics", StatisticsResponse.schema(SharedStatisticsResource.SUBJECT_SCHEMA));
    schemas.put("ClickBreakdown", StatisticsResponse.BREAKDOWN_SCHEMA);
    response(
        "ClickPage",
        List.of(new Spec("clicks", ClickPage.clicksSchema()), new Spec("next", CURSOR)));
    schemas.put("DeletedClicks", ClicksResource.DELETED_SCHEMA);
    schemas.put("Job", JobJson.SCHEMA);
    response("JobList", List.of(new Spec("jobs", arrayOf("Job"))));
    schemas.put("JobRow", JobJson.ROW_SCHEMA);
    schemas.put("Server", ServerResource.SCHEMA);
    schemas.put("State", ServerResource.STATE_SCHEMA);
    schemas.put(
        "Problem",
        """
        {"type": "object", "required": ["type", "title", "status", "detail"], "properties": {
          "type": {"type": "string", "enum": %s},
          "title": {"type": "string"},
          "status": {"type": "integer", "format": "int32"},
          "detail": {"type": "string"},
          "errors": {"type": "array", "maxItems": %s, "items": {"type": "object", "required": ["field", "reason"], "properties": {
            "field": {"type": "string"},
            "reason": {"type": "string"},
            "code": {"type": "string", "description": "Identifies the reason, such as invalid-character or reserved-code, for clients that translate it. Codes never change, but later versions may add more."},
            "value": {"type": "string", "description": "The character or the limit that the code refers to."}}}}}}
        """
            .formatted(
                Schemas.array(Stream.of(Problem.values()).map(Problem::type).toList()),
                FieldErrors.MAX_LISTED));
  }

  private void request(
      String name, List<? extends RequestField> fields, Predicate<RequestField> isRequired) {
    schemas.put(
        name, object(fields, only(fields, isRequired), ", \"additionalProperties\": false"));
  }

  /**
   * Adds a response schema. Fields that accept null in requests are also declared nullable in the
   * response, although they are never null there. This keeps the schema compatible with clients
   * that were generated from earlier releases.
   */
  private void response(String name, List<? extends RequestField> required, Spec... optional) {
    List<RequestField> fields = new ArrayList<>(required);
    fields.addAll(List.of(optional));
    response(name, fields, required);
  }

  private void response(
      String name, List<? extends RequestField> fields, List<? extends RequestField> required) {
    schemas.put(
        name, object(fields, required, "").replace(", \"additionalProperties\": false", ""));
  }

  private static String object(
      List<? extends RequestField> fields, List<? extends RequestField> required, String keywords) {
    String names = Schemas.array(required.stream().map(RequestField::label).toList());
    return "{\"type\": \"object\"%s%s, \"properties\": {%s}}"
        .formatted(
            keywords,
            required.isEmpty() ? "" : ", \"required\": " + names,
            fields.stream()
                .map(field -> '"' + field.label() + "\": " + field.schema())
                .collect(Collectors.joining(", ")));
  }

  private static String arrayOf(String schema) {
    return "{\"type\": \"array\", \"items\": {\"$ref\": \"#/components/schemas/" + schema + "\"}}";
  }

  private static <F> List<F> only(List<F> fields, Predicate<? super F> filter) {
    return fields.stream().filter(filter).toList();
  }
}
