package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.ImportOptionsParser.Fault;
import gotourl.transfer.ImportOptionsParser.Invalid;
import gotourl.transfer.ImportOptionsParser.Valid;
import gotourl.transfer.file.table.ColumnCorrections;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.DomainChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImportOptionsParserTest {

  private final ImportOptionsParser words = new ImportOptionsParser();

  @Test
  void omittedOptionsHaveDefaults() {
    assertThat(words.parse(false)).isEqualTo(new Valid(ImportOptions.DEFAULT));
  }

  @Test
  void theOptionsOfATableAreRead() {
    words.set(ImportOption.COLUMNS, "code=Alias,url=Target");
    words.set(ImportOption.DATES, "dmy");
    words.set(ImportOption.INACTIVE, "skip");
    words.set(ImportOption.EXPIRY, "start");

    assertThat(((Valid) words.parse(false)).options().table())
        .isEqualTo(
            new TableOptions(
                Map.of("shortCode", "Alias", "longUrl", "Target"),
                Optional.of(DateOrder.DMY),
                Inactive.SKIP,
                false,
                false,
                false,
                List.of(),
                List.of(),
                ColumnCorrections.NONE));
  }

  @Test
  void theDefaultDomainCanBeNamedAsInTheApi() {
    words.set(ImportOption.DOMAIN, "DEFAULT");

    assertThat(((Valid) words.parse(false)).options().domains())
        .isEqualTo(new DomainChoice.Named("DEFAULT"));
  }

  @Test
  void anEmptyDomainIsRefused() {
    words.set(ImportOption.DOMAIN, "");
    words.set(ImportOption.FALLBACK_DOMAIN, "");

    assertThat(words.parse(false))
        .isEqualTo(
            new Invalid(
                List.of(
                    new Fault(ImportOption.FALLBACK_DOMAIN, "must not be empty"),
                    new Fault(ImportOption.DOMAIN, "must not be empty"))));
  }

  @Test
  void eachErrorIsReported() {
    words.set(ImportOption.COLUMNS, "Alias");
    words.set(ImportOption.DATES, "ymd");
    words.set(ImportOption.INACTIVE, "keep");
    words.set(ImportOption.EXPIRY, "noon");
    words.set(ImportOption.SITE, "example.com");

    assertThat(((Invalid) words.parse(false)).faults())
        .containsExactly(
            new Fault(ImportOption.COLUMNS, "must have the form code=Alias,url=Target"),
            new Fault(ImportOption.DATES, "must be \"dmy\" or \"mdy\""),
            new Fault(ImportOption.INACTIVE, "must be one of: disable, skip, auto"),
            new Fault(ImportOption.EXPIRY, "must be \"start\" or \"end\""),
            new Fault(
                ImportOption.SITE, "must be a URL without a query, such as https://example.com"));
  }
}
