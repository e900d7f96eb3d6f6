package gotourl.api.job;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.OptionParameter;
import gotourl.transfer.ImportOption;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptionsParser;
import gotourl.transfer.UndoOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses the query parameters of an import. */
final class ImportParameter {

  static final List<OptionParameter> ALL = OptionParameter.of(ImportOption.ALL);

  /** How many were released before the header. Generated clients pass parameters by position. */
  static final int BEFORE_HEADER = ImportOption.ALL.indexOf(ImportOption.MISSING_CODES);

  private static final OptionParameter DRY_RUN = new OptionParameter(ImportOption.DRY_RUN);
  private static final OptionParameter ALL_ROWS = new OptionParameter(ImportOption.ALL_ROWS);

  /** The import parameters that are also accepted when an import is undone. */
  static final List<OptionParameter> OF_UNDO = List.of(DRY_RUN, ALL_ROWS);

  private ImportParameter() {}

  record Read(ImportOptions options, boolean allRows) {}

  static Read read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ImportOptionsParser input = new ImportOptionsParser();
    Map<OptionParameter, String> texts = new HashMap<>();
    RequestField.read(
        call,
        ALL,
        faults,
        (parameter, text) -> {
          RequestField.requireOnce(texts.put(parameter, text) == null);
          input.set(parameter.option(), text);
        });
    boolean isDry = RequestField.flag(texts, DRY_RUN, faults);
    boolean allRows = RequestField.flag(texts, ALL_ROWS, faults);
    ImportOptionsParser.Parsed parsed = input.parse(isDry);
    if (parsed instanceof ImportOptionsParser.Invalid(List<ImportOptionsParser.Fault> wrong)) {
      wrong.forEach(
          fault -> faults.add(FieldError.shape(fault.part().parameter(), fault.reason())));
    }
    faults.throwIfAny();
    return new Read(((ImportOptionsParser.Valid) parsed).options(), allRows);
  }

  static UndoOptions readUndo(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<OptionParameter, String> texts = RequestField.texts(call, OF_UNDO, faults);
    UndoOptions options =
        new UndoOptions(
            RequestField.flag(texts, DRY_RUN, faults), RequestField.flag(texts, ALL_ROWS, faults));
    faults.throwIfAny();
    return options;
  }
}
