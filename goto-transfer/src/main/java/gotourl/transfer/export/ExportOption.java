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
                  + " (default: csv or parquet if the file has that extension, otherwise goto)");

  public static final OptionSpec SENSITIVE =
      OptionSpec.of(
              "sensitive",
              SWITCH,
              "If true, the export includes users, the audit log, the hashes of API keys and passwords, the state "
                  + "of the code generator, and the secrets of two-factor authentication, shares, webhooks and "
                  + "time-limited tokens in plain text. Requires the admin scope.")
          .withFlag(
              "sensitive",
              "include sensitive data: users, the audit log, API key and password hashes, and in plain text "
                  + "two-factor secrets, webhook secrets, share URLs, keys for time-limited tokens and the code "
                  + "generator's key");

  public static final List<OptionSpec> ALL = List.of(FORM, SENSITIVE);

  private ExportOption() {}
}
