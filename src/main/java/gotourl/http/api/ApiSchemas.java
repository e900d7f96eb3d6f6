package gotourl.http.api;

import gotourl.http.api.audit.AuditLogResource;
import gotourl.http.api.click.ClickPage;
import gotourl.http.api.click.StatisticsResponse;
import gotourl.http.api.job.JobJson;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RowResultWriter;
import gotourl.http.api.owner.OwnersResource;
import gotourl.http.api.user.AccountJson;
import gotourl.http.api.user.PasskeyJson;
import gotourl.http.api.user.UserJson;
import gotourl.http.api.user.VisitTokensResource;
import gotourl.http.api.webhook.WebhookJson;
import gotourl.json.JsonType;
import gotourl.transfer.JobReportLine;
import java.util.List;

/** Lists the named schemas of the OpenAPI document, to which the routes refer. */
final class ApiSchemas {

  private ApiSchemas() {}

  static List<JsonType<?>> all() {
    JsonType<?> row = BulkChange.row();
    return List.of(
        LinkField.LINK,
        LinkField.NEW_LINK,
        LinkField.CHANGE,
        LinkField.PAGE,
        LinkField.HISTORY,
        ExplainResource.Json.EXPLANATION,
        HostResource.Json.DISABLED,
        row,
        row.list().named("LinkRows"),
        RowResultWriter.RESULT,
        RowResultWriter.RESULT.list().named("RowResults"),
        TagsResource.Json.TAG,
        TagsResource.Json.PAGE,
        TagsResource.Json.CHANGE,
        OwnersResource.Json.HANDOVER,
        OwnersResource.Json.STEP,
        OwnersResource.Json.LIST,
        SharesResource.Json.SHARE,
        SharesResource.Json.NEW_SHARE,
        SharesResource.Json.LIST,
        UtmTemplatesResource.Json.TEMPLATE,
        UtmTemplatesResource.Json.PARAMETERS,
        UtmTemplatesResource.Json.LIST,
        DomainJson.DOMAIN,
        DomainJson.NEW_DOMAIN,
        DomainJson.CHANGE,
        DomainJson.LIST,
        WebhookJson.WEBHOOK,
        WebhookJson.WITH_SECRET,
        WebhookJson.LIST,
        WebhookJson.NEW_WEBHOOK,
        WebhookJson.CHANGE,
        WebhookJson.DELIVERY,
        WebhookJson.DETAILS,
        WebhookJson.DELIVERIES,
        SecretField.KEY,
        SecretField.CREATED,
        SecretField.NEW_KEY,
        SecretField.LIST,
        SessionJson.SESSION,
        SessionJson.SIGN_IN,
        AccountJson.IDENTITY_REQUEST,
        AccountJson.IDENTITY_REDIRECT,
        SessionJson.LIST,
        SessionJson.SIGN_IN_LINK,
        VisitTokensResource.Json.REQUEST,
        VisitTokensResource.Json.TOKEN,
        UserJson.USER,
        UserJson.PAGE,
        UserJson.NEW_USER,
        UserJson.CHANGE,
        UserJson.GROUP_LIST,
        UserJson.KEY,
        AccountJson.NEW_KEY,
        AccountJson.PASSWORD_CHANGE,
        PasskeyJson.PASSKEY,
        PasskeyJson.NEW_PASSKEY,
        PasskeyJson.CHANGE,
        AccountJson.CONFIRMATION,
        PasskeyJson.OPTIONS,
        AuditLogResource.Json.PAGE,
        StatisticsResponse.STATISTICS,
        StatisticsResponse.BREAKDOWN,
        ClickPage.PAGE,
        ClicksResource.Json.DELETED,
        JobJson.JOB,
        JobJson.LIST,
        JobReportLine.JSON,
        ServerResource.Json.SERVER,
        ServerResource.Json.STATE,
        Problem.Json.BODY);
  }
}
