package gotourl.http.api.job;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.RequestField;
import gotourl.json.JsonType;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

@SuppressWarnings("ImmutableEnumChecker") // A Spec is immutable.
public enum ExportParameter implements RequestField {
  FORM(
      "form",
      "The export format, one of: " + ExportFormat.names() + ".",
      JsonType.TEXT.withDefault("goto")),
  SENSITIVE(
      "sensitive",
      "If true, the export includes the hashes of API keys and passwords, the tokens of shares, and the state "
          + "of the code generator. Requires the admin scope.",
      JsonType.FLAG.withDefault(false));

  private final Spec spec;

  ExportParameter(String name, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
  }

  @Override
  public Spec spec() {
    return spec;
  }

  public static ExportOptions read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<ExportParameter, String> texts = RequestField.texts(call, List.of(values()), faults);
    Optional<ExportFormat> form = ExportFormat.named(texts.getOrDefault(FORM, "goto"));
    if (form.isEmpty()) {
      faults.add(FieldError.shape(FORM.label(), "must be one of " + ExportFormat.names()));
    }
    boolean isSensitive = RequestField.flag(texts, SENSITIVE, faults);
    if (isSensitive && form.filter(ExportFormat.GOTO::equals).isEmpty()) {
      faults.add(FieldError.shape(SENSITIVE.label(), "can only be used with form=goto"));
    }
    faults.throwIfAny();
    return new ExportOptions(form.orElseThrow(), isSensitive);
  }
}
