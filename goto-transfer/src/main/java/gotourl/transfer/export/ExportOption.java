package gotourl.transfer.export;

import static gotourl.text.OptionSpec.SWITCH;
import static gotourl.text.OptionSpec.text;

import gotourl.text.OptionSpec;
import java.util.List;

/** The options of an export. */
public final class ExportOption {

  public static final OptionSpec FORM =
      OptionSpec.of(
              "form", text("goto"), "The export format, one of: " + ExportFormat.names() + ".")
          .withFlag(
              "to FORMAT",
              "output format: "
                  + ExportFormat.names()
                  + " (default: goto, regardless of the file extension)");

  public static final OptionSpec SENSITIVE =
      OptionSpec.of(
              "sensitive",
              SWITCH,
              "If true, the export includes the hashes of API keys and passwords, the tokens of shares, and the state "
                  + "of the code generator. Requires the admin scope.")
          .withFlag(
              "sensitive",
              "include sensitive data: API key hashes, password hashes, two-factor secrets, share URLs and the code generator's key");

  public static final List<OptionSpec> ALL = List.of(FORM, SENSITIVE);

  private ExportOption() {}
}
