package gotourl.api.link;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.json.JsonType;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The query parameters of DELETE that permanently delete a link instead of moving it to the trash.
 */
@SuppressWarnings("ImmutableEnumChecker") // A Spec is immutable.
enum RemoveParameter implements RequestField {
  RELEASE(
      "release",
      "If true, the link is permanently deleted, and its short code can be reused immediately."),
  PURGE("purge", "Like \"release\", but also erases all versions of the link from disk.");

  private final Spec spec;

  RemoveParameter(String name, String description) {
    this.spec = new Spec(name, description, JsonType.FLAG.withDefault(false));
  }

  @Override
  public Spec spec() {
    return spec;
  }

  static Set<RemoveParameter> read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<RemoveParameter, String> texts = RequestField.texts(call, List.of(values()), faults);
    Set<RemoveParameter> wanted = EnumSet.allOf(RemoveParameter.class);
    wanted.removeIf(parameter -> !RequestField.flag(texts, parameter, faults));
    faults.throwIfAny();
    return wanted;
  }
}
