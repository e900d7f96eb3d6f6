package gotourl.cli.data;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.text.OptionSpec;
import gotourl.transfer.ImportOption;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptionsParser;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

public final class ImportCommandOptions {

  static final CommandOption DRY_RUN = CommandOption.of(ImportOption.DRY_RUN);
  static final CommandOption ROWS = CommandOption.of(ImportOption.ALL_ROWS);

  static final List<CommandOption> ALL =
      Stream.concat(
              ImportOption.ALL.stream()
                  .map(CommandOption::of)
                  .sorted(Comparator.comparing(CommandOption::isSwitch)),
              Stream.of(DataDirectoryImport.FROM, ResultPrinter.JSON))
          .toList();

  private ImportCommandOptions() {}

  static RemoteProduct product(CommandInput input) throws CommandException {
    String word = input.last(ImportOption.FROM.flag()).orElse("");
    return RemoteProduct.named(word)
        .orElseThrow(() ->
            CommandException.usageError(
                "use -from to specify which product is running at "
                    + input.first()
                    + ": "
                    + RemoteProduct.names()));
  }

  public static boolean isUrl(CommandInput input) {
    return input.at(0).startsWith("http://") || input.at(0).startsWith("https://");
  }

  public static ImportOptions options(CommandInput input) throws CommandException {
    ImportOptionsParser parser = new ImportOptionsParser();
    forEachValue(input, parser::set);
    return switch (parser.parse(input.isOn(DRY_RUN))) {
      case ImportOptionsParser.Valid(ImportOptions options) -> options;
      case ImportOptionsParser.Invalid(List<ImportOptionsParser.Fault> faults) ->
          throw usageError(input, faults.getFirst());
    };
  }

  static Map<String, List<String>> parameters(CommandInput input) throws CommandException {
    var _ = options(input);
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    forEachValue(input, (option, word) -> parameters.put(option.parameter(), List.of(word)));
    if (isUrl(input)) {
      // Links fetched from another product are converted to Goto's export format before the upload.
      parameters.put(ImportOption.FROM.parameter(), List.of(ImportFormat.GOTO.word()));
    }
    parameters.put(ImportOption.DRY_RUN.parameter(), List.of(String.valueOf(input.isOn(DRY_RUN))));
    parameters.put(ImportOption.ALL_ROWS.parameter(), List.of(String.valueOf(input.isOn(ROWS))));
    return parameters;
  }

  /** Visits the given options that take a value. For a URL, -from is a product, not a format. */
  private static void forEachValue(CommandInput input, BiConsumer<OptionSpec, String> action) {
    for (OptionSpec option : ImportOption.ALL) {
      boolean isProduct = isUrl(input) && option.flag().equals(ImportOption.FROM.flag());
      if (!option.label().isEmpty() && !isProduct) {
        input.last(option.flag()).ifPresent(word -> action.accept(option, word));
      }
    }
  }

  private static CommandException usageError(CommandInput input, ImportOptionsParser.Fault fault) {
    String name = fault.part().flag();
    return CommandException.usageError(
        "-" + name + ": \"" + input.last(name).orElse("") + "\" " + fault.reason());
  }
}
