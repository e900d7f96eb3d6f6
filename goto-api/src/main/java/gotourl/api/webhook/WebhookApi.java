package gotourl.api.webhook;

import static gotourl.access.Scope.ADMIN;

import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.AuditSubject;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.message.Problem;
import gotourl.api.openapi.Operation.Content;
import gotourl.audit.AuditAction;
import gotourl.json.JsonType;
import gotourl.webhook.Webhooks;
import java.util.List;
import java.util.stream.Stream;

/** The API of webhooks and their deliveries. */
public final class WebhookApi {

  private final Webhooks webhooks;

  public WebhookApi(Webhooks webhooks) {
    this.webhooks = webhooks;
  }

  /** Creates the resource on demand, so that a server without webhooks does not load it. */
  private WebhooksResource resource() {
    return new WebhooksResource(webhooks.administration());
  }

  public static final class Routes extends RouteGroup<WebhookApi> {

    private static final String WEBHOOK = "/webhooks/{id}";
    private static final String DELIVERY = WEBHOOK + "/deliveries/{delivery}";

    private static final String WAITS =
        "The response is sent when the receiver has responded or timed out. It has status 200 even"
            + " if the delivery has failed.";
    private static final String ONLY_A_DELIVERY = "the list of deliveries records it";

    public Routes() {
      webhooks();
      deliveries();
    }

    @Override
    public List<JsonType<?>> schemas() {
      Stream<JsonType<?>> own =
          Stream.of(
              WebhookJson.WEBHOOK,
              WebhookJson.WITH_SECRET,
              WebhookJson.LIST,
              WebhookJson.NEW_WEBHOOK,
              WebhookJson.CHANGE,
              WebhookJson.DELIVERY,
              WebhookJson.DETAILS,
              WebhookJson.DELIVERIES);
      return Stream.concat(own, EventSchemas.all().stream()).toList();
    }

    private void webhooks() {
      section = Section.WEBHOOKS;
      adminRoute("GET", "/webhooks", "listWebhooks", "List webhooks, without their secrets")
          .returns(200, "WebhookList")
          .handler((api, _) -> api.resource().list());
      change("POST", "/webhooks", "createWebhook", "Create a webhook")
          .describe(
              """
              Only this response contains the signing secret. The URL cannot have a user name or \
              password. The secret header has a value in printable ASCII, and cannot be one that \
              Goto or HTTP sets. Together with the URL, it must stay below 2,046 characters.\
              """)
          .body(Content.json("NewWebhook"))
          .returns(201, "WebhookWithSecret")
          .problems(Problem.TOO_MANY_WEBHOOKS, Problem.NO_ROOM, Problem.REFUSED)
          .audit(AuditAction.WEBHOOK_CREATED, AuditSubject.WEBHOOK)
          .handler((api, call) -> api.resource().create(call));
      adminRoute("GET", WEBHOOK, "getWebhook", "Get a webhook")
          .returns(200, "Webhook")
          .handler((api, call) -> api.resource().show(call.variable("id")));
      change("PATCH", WEBHOOK, "updateWebhook", "Update, disable or enable a webhook")
          .describe(
              """
              A list replaces the previous one, and null restores a field's default. A paused \
              webhook resumes only with "enabled": true, so you can correct its URL first. After a \
              change to a chat format, the backlog is grouped into messages. After a change to \
              json, pending messages about several events are dropped.\
              """)
          .body(Content.mergePatch("WebhookChange"))
          .returns(200, "Webhook")
          .problems(Problem.REFUSED)
          .audit(AuditAction.WEBHOOK_UPDATED, AuditSubject.WEBHOOK)
          .handler((api, call) -> api.resource().update(call, call.variable("id")));
      change("DELETE", WEBHOOK, "deleteWebhook", "Delete a webhook")
          .describe(
              """
              Its pending events and its deliveries are discarded. This also works while the \
              server cannot read the webhook's state.\
              """)
          .returns(204)
          .audit(AuditAction.WEBHOOK_DELETED, AuditSubject.WEBHOOK)
          .handler((api, call) -> api.resource().delete(call.variable("id")));
      change("POST", WEBHOOK + "/secret", "rotateWebhookSecret", "Replace a webhook's secret")
          .describe(
              "Only this response contains the new secret. The old one signs for 24 more hours.")
          .returns(200, "WebhookWithSecret")
          .audit(AuditAction.WEBHOOK_SECRET_ROTATED, AuditSubject.WEBHOOK)
          .handler((api, call) -> api.resource().rotateSecret(call.variable("id")));
    }

    private void deliveries() {
      adminRoute("POST", WEBHOOK + "/test", "testWebhook", "Send a test event")
          .describe("This also works for a paused or disabled webhook. " + WAITS)
          .returns(200, "Delivery")
          .auditExempt(ONLY_A_DELIVERY)
          .handler((api, call) -> api.resource().test(call.variable("id")));
      adminRoute("GET", WEBHOOK + "/deliveries", "listDeliveries", "List recent deliveries")
          .describe(
              """
              The newest delivery comes first. The server keeps the last 50 deliveries, and the \
              last 50 tests and redeliveries.\
              """)
          .returns(200, "DeliveryList")
          .handler((api, call) -> api.resource().listDeliveries(call.variable("id")));
      adminRoute("GET", DELIVERY, "getDelivery", "Get a delivery with its request body")
          .returns(200, "DeliveryDetails")
          .handler((api, call) ->
              api.resource().showDelivery(call.variable("id"), call.variable("delivery")));
      adminRoute("POST", DELIVERY + "/redeliver", "redeliver", "Send a delivery's event again")
          .describe(
              """
              This uses the webhook's current format. An event can be sent again for 3 days, or \
              until newer events take up 64 MiB. After that the response is 404, as it is for a \
              message about several events if the format is now json.\
              """
                  + " "
                  + WAITS)
          .returns(200, "Delivery")
          .auditExempt(ONLY_A_DELIVERY)
          .handler((api, call) ->
              api.resource().redeliver(call.variable("id"), call.variable("delivery")));
    }

    private ApiRoute<WebhookApi> adminRoute(
        String method, String path, String operationId, String summary) {
      return route(method, path, operationId, summary).needs(ADMIN).problems(Problem.BUSY);
    }

    private ApiRoute<WebhookApi> change(
        String method, String path, String operationId, String summary) {
      return adminRoute(method, path, operationId, summary)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN);
    }
  }
}
