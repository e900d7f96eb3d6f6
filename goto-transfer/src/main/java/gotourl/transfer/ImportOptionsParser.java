package gotourl.transfer;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainName;
import gotourl.text.OptionSpec;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.redirects.TargetSite;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Parses import options from the strings that the API and the command line receive. Missing options
 * get their defaults.
 */
public final class ImportOptionsParser {

  /** An invalid option. The reason is printed after the option's name: "must be dmy or mdy". */
  public record Fault(OptionSpec part, String reason) {}

  public sealed interface Parsed {}

  public record Valid(ImportOptions options) implements Parsed {}

  public record Invalid(List<Fault> faults) implements Parsed {}

  private final Map<String, String> values = new HashMap<>();

  /** Sets one of the options in {@link ImportOption}. The last value wins. */
  public void set(OptionSpec part, String word) {
    values.put(part.parameter(), word);
  }

  public Parsed parse(boolean isDry) {
    List<Fault> faults = new ArrayList<>();
    String from = values.get(ImportOption.FROM.parameter());
    Optional<ImportFormat> format = Optional.ofNullable(from).flatMap(ImportFormat::named);
    if (from != null && format.isEmpty()) {
      faults.add(new Fault(ImportOption.FROM, "must be one of " + ImportOption.formats()));
    }
    ImportOptions options =
        new ImportOptions(
            format,
            OnConflict.valueOf(choice(ImportOption.ON_CONFLICT, faults).toUpperCase(Locale.ROOT)),
            isDry,
            domains(faults),
            hosts(faults),
            charset(faults),
            zone(faults),
            table(faults),
            site(faults),
            choice(ImportOption.VISITS, faults).equals("clicks"),
            false);
    return faults.isEmpty() ? new Valid(options) : new Invalid(faults);
  }

  /** Returns a valid choice, or else the option's default, which is empty if there is none. */
  private String choice(OptionSpec option, List<Fault> faults) {
    String word = values.get(option.parameter());
    List<String> choices = option.choices();
    if (word != null && choices.contains(word)) {
      return word;
    }
    if (word != null) {
      String expected =
          choices.size() == 2
              ? '"' + String.join("\" or \"", choices) + '"'
              : "one of: " + String.join(", ", choices);
      faults.add(new Fault(option, "must be " + expected));
    }
    return Objects.requireNonNullElse(((OptionSpec.Text) option.values()).defaultValue(), "");
  }

  private String text(OptionSpec option) {
    return values.getOrDefault(option.parameter(), "");
  }

  private DomainChoice domains(List<Fault> faults) {
    String fallback = domain(ImportOption.FALLBACK_DOMAIN, "a host name or \"default\"", faults);
    return switch (values.get(ImportOption.DOMAIN.parameter())) {
      case null -> new DomainChoice.Default(fallback);
      case "own" -> new DomainChoice.Own();
      default ->
          new DomainChoice.Named(
              domain(ImportOption.DOMAIN, "a host name, \"default\" or \"own\"", faults));
    };
  }

  private String domain(OptionSpec option, String expected, List<Fault> faults) {
    String word = values.getOrDefault(option.parameter(), DomainKey.DEFAULT_NAME);
    if (word.equalsIgnoreCase(DomainKey.DEFAULT_NAME)) {
      return DomainKey.DEFAULT_NAME;
    }
    Optional<String> name = DomainName.parse(word);
    if (name.isEmpty()) {
      faults.add(new Fault(option, word.isBlank() ? "must not be empty" : "must be " + expected));
    }
    return name.orElse(DomainKey.DEFAULT_NAME);
  }

  private HostOptions hosts(List<Fault> faults) {
    String mode = choice(ImportOption.HOSTS, faults).toUpperCase(Locale.ROOT);
    String defaultLinks = choice(ImportOption.DEFAULT_LINKS, faults);
    return new HostOptions(
        mode.isEmpty() ? HostOptions.Mode.UNSPECIFIED : HostOptions.Mode.valueOf(mode),
        defaultLinks.isEmpty() ? Optional.empty() : Optional.of(defaultLinks.equals("on")));
  }

  private TargetSite site(List<Fault> faults) {
    String word = text(ImportOption.SITE);
    Optional<TargetSite> site =
        word.isEmpty() ? Optional.of(TargetSite.NONE) : TargetSite.parse(word);
    if (site.isEmpty()) {
      faults.add(
          new Fault(
              ImportOption.SITE, "must be a URL without a query, such as https://example.com"));
    }
    return site.orElse(TargetSite.NONE);
  }

  private Optional<Charset> charset(List<Fault> faults) {
    String word = text(ImportOption.CHARSET);
    try {
      return word.isEmpty() ? Optional.empty() : Optional.of(Charset.forName(word));
    } catch (IllegalArgumentException e) {
      faults.add(new Fault(ImportOption.CHARSET, "must be a supported charset, such as UTF-8"));
      return Optional.empty();
    }
  }

  private Optional<ZoneId> zone(List<Fault> faults) {
    String word = text(ImportOption.ZONE);
    try {
      return word.isEmpty() ? Optional.empty() : Optional.of(ZoneId.of(word));
    } catch (DateTimeException e) {
      faults.add(new Fault(ImportOption.ZONE, "must be a time zone, such as Europe/Berlin"));
      return Optional.empty();
    }
  }

  private TableOptions table(List<Fault> faults) {
    TableOptions mapped = TableOptions.DEFAULT;
    try {
      mapped = TableOptions.ofMapping(text(ImportOption.COLUMNS));
    } catch (IllegalArgumentException e) {
      faults.add(new Fault(ImportOption.COLUMNS, String.valueOf(e.getMessage())));
    }
    return new TableOptions(
        mapped.columns(),
        DateOrder.named(choice(ImportOption.DATES, faults)),
        Inactive.named(choice(ImportOption.INACTIVE, faults)).orElseThrow(),
        choice(ImportOption.EXPIRY, faults).equals("end"),
        choice(ImportOption.MISSING_CODES, faults).equals("generate"),
        choice(ImportOption.SAMPLES, faults).equals("words"),
        mapped.ignored(),
        mapped.preferred(),
        mapped.corrections());
  }
}
