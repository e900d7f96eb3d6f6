package gotourl.api.job;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.OptionParameter;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the query parameters of an export. */
final class ExportParameter {

  static final List<OptionParameter> ALL = OptionParameter.of(ExportOption.ALL);

  static final OptionParameter FORM = new OptionParameter(ExportOption.FORM);
  private static final OptionParameter SENSITIVE = new OptionParameter(ExportOption.SENSITIVE);

  private ExportParameter() {}

  /** Returns whether a request asks for sensitive data. An invalid request counts as one. */
  static boolean isSensitive(ApiRequest call) {
    try {
      return read(call).isSensitive();
    } catch (ApiException _) {
      return true;
    }
  }

  static ExportOptions read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<OptionParameter, String> texts = RequestField.texts(call, ALL, faults);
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
