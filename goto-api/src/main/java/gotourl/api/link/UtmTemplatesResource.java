package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.DocumentStore;
import gotourl.link.document.UtmTemplate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves {@code utm-templates}: the sets of UTM parameters that all users share. */
record UtmTemplatesResource(DocumentStore documents) {

  ApiResponse list() {
    return ApiResponse.json(200, Json.LIST, UtmTemplate.all(documents));
  }

  ApiResponse save(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    String name = name(call);
    if (!UtmTemplate.isLine(name, UtmTemplate.MAX_NAME_LENGTH)) {
      faults.add(FieldError.value(UtmTemplate.NAME, mustBeLine(UtmTemplate.MAX_NAME_LENGTH)));
    }
    Map<String, String> values =
        Json.PARAMETERS.read(
            ContentTypes.read(call, ContentTypes.JSON, faults), new HashMap<>(), faults);
    values.values().removeIf(String::isEmpty);
    if (values.isEmpty() && faults.isEmpty()) {
      faults.add(
          FieldError.value(
              UtmTemplate.PARAMETERS.getFirst(), "or another UTM parameter is required"));
    }
    faults.throwIfAny();
    UtmTemplate template = new UtmTemplate(name, values);
    StoreFailures.requireDone(
        call.access().allowance().put(documents, UtmTemplate.documentName(name), template.body()));
    return ApiResponse.json(200, Json.TEMPLATE, template);
  }

  ApiResponse delete(RoutedCall call) throws ApiException {
    String document = UtmTemplate.documentName(name(call));
    if (!documents.all().containsKey(document)) {
      throw new ApiException(Problem.NOT_FOUND, "There is no such UTM template.");
    }
    StoreFailures.requireDone(await(documents.delete(document)));
    return ApiResponse.empty(204).uncached();
  }

  private static String name(RoutedCall call) {
    return call.variable(UtmTemplate.NAME).strip();
  }

  private static String mustBeLine(int maxLength) {
    return "must be one line of 1 to " + maxLength + " characters";
  }

  static final class Json {
    private static final JsonType<String> VALUE =
        TEXT.orNull()
            .with("maxLength", UtmTemplate.MAX_VALUE_LENGTH)
            .ifNull("")
            .check(
                value -> value.isEmpty() || UtmTemplate.isLine(value, UtmTemplate.MAX_VALUE_LENGTH),
                mustBeLine(UtmTemplate.MAX_VALUE_LENGTH));

    static final JsonObject<UtmTemplate> TEMPLATE;
    static final JsonObject<Map<String, String>> PARAMETERS;

    static {
      var template = new JsonObject<UtmTemplate>().field(UtmTemplate.NAME, TEXT, UtmTemplate::name);
      var parameters = new JsonObject<Map<String, String>>();
      for (String name : UtmTemplate.PARAMETERS) {
        JsonField<String> field = JsonField.of(name, VALUE, "The value of utm_" + name + ".");
        template = template.field(field, each -> each.values().get(name));
        parameters = parameters.input(field, (values, value) -> values.put(name, value));
      }
      TEMPLATE = template.named("UtmTemplate");
      PARAMETERS = parameters.named("UtmParameters");
    }

    static final JsonObject<List<UtmTemplate>> LIST =
        JsonObject.of("templates", TEMPLATE.list()).named("UtmTemplateList");

    private Json() {}
  }
}
