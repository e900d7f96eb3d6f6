package gotourl.http.api;

import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import gotourl.link.DocumentStore;
import gotourl.link.document.UtmTemplate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves {@code utm-templates}: the sets of UTM parameters that all users share. */
record UtmTemplatesResource(DocumentStore documents) {

  static final List<Spec> PARAMETERS =
      UtmTemplate.PARAMETERS.stream()
          .map(name ->
              new Spec(
                  name,
                  "{\"type\": [\"string\", \"null\"], \"maxLength\": %d, \"description\": \"The value of utm_%s.\"}"
                      .formatted(UtmTemplate.MAX_VALUE_LENGTH, name)))
          .toList();

  ApiResponse list() {
    return json(
        Map.of(
            "templates", UtmTemplate.all(documents).stream().map(UtmTemplate::members).toList()));
  }

  ApiResponse save(RoutedCall call) throws ApiException {
    requireUnrestricted(call);
    FieldErrors faults = new FieldErrors();
    String name = name(call);
    if (!UtmTemplate.isLine(name, UtmTemplate.MAX_NAME_LENGTH)) {
      faults.add(FieldError.value(UtmTemplate.NAME, mustBeLine(UtmTemplate.MAX_NAME_LENGTH)));
    }
    Map<String, String> values = new HashMap<>();
    RequestField.read(
        ContentTypes.read(call, ContentTypes.JSON, faults),
        PARAMETERS,
        faults,
        (field, json) -> {
          String value = json == null ? "" : ApiTypes.text(json);
          if (UtmTemplate.isLine(value, UtmTemplate.MAX_VALUE_LENGTH)) {
            values.put(field.label(), value);
          } else if (!value.isEmpty()) {
            throw InvalidValueException.value(mustBeLine(UtmTemplate.MAX_VALUE_LENGTH));
          }
        });
    if (values.isEmpty() && faults.isEmpty()) {
      faults.add(
          FieldError.value(PARAMETERS.getFirst().label(), "or another UTM parameter is required"));
    }
    faults.throwIfAny();
    UtmTemplate template = new UtmTemplate(name, values);
    ResultMapper.requireDone(
        documents
            .put(UtmTemplate.documentName(name), template.body())
            .toCompletableFuture()
            .join());
    return json(template.members());
  }

  ApiResponse delete(RoutedCall call) throws ApiException {
    requireUnrestricted(call);
    String document = UtmTemplate.documentName(name(call));
    if (!documents.all().containsKey(document)) {
      throw new ApiException(Problem.NOT_FOUND, "There is no such UTM template.");
    }
    ResultMapper.requireDone(documents.delete(document).toCompletableFuture().join());
    return ApiResponse.empty(204).uncached();
  }

  private static String name(RoutedCall call) {
    return call.variable(UtmTemplate.NAME).strip();
  }

  /** A key that is restricted to some links must not change what the users of other links see. */
  private static void requireUnrestricted(RoutedCall call) throws ApiException {
    if (!ClickScope.isUnlimited(call.credential())) {
      throw AccessDenied.limited();
    }
  }

  private static String mustBeLine(int maxLength) {
    return "must be one line of 1 to " + maxLength + " characters";
  }

  private static ApiResponse json(Object tree) {
    return ApiResponse.json(200, JsonWriter.bytes(out -> JsonTree.write(out, tree))).uncached();
  }
}
