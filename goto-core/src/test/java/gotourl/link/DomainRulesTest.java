package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DomainRulesTest {

  @Test
  void theDefaultDomainDoesNotCountTowardsTheLimit() {
    NamedDomain extra = domain(5_000);
    assertThat(DomainRules.create(domains(Domains.MAX_DOMAINS - 1), extra))
        .isEqualTo(new Domains.Saved(extra));
    DomainList full = domains(Domains.MAX_DOMAINS);
    assertThat(DomainRules.create(full, extra)).isEqualTo(new Domains.Full());
    assertThat(DomainRules.create(full, domain(1))).isEqualTo(new Domains.Exists(domain(1)));
  }

  @Test
  void noDomainIsCreatedAfterTheLastNumber() {
    assertThat(DomainRules.create(domains(0), domain(Integer.MAX_VALUE)))
        .isEqualTo(new Domains.Full());
  }

  @Test
  void theFilesOfAllDomainsShareOneLimit() {
    DomainOptions full = withFile("x".repeat(Domains.MAX_FILE_CHARS));
    DomainList domains =
        new DomainList(domains(0).ofDefault(), List.of(domain(1).withOptions(full)));

    assertThat(DomainRules.create(domains, domain(2).withOptions(withFile("x"))))
        .isEqualTo(new Domains.NoRoom());
    assertThat(DomainRules.change(domains, 0, old -> old.withOptions(withFile("x"))))
        .isEqualTo(new Domains.NoRoom());
    assertThat(DomainRules.change(domains, 1, old -> old)).isInstanceOf(Domains.Saved.class);
  }

  private static DomainOptions withFile(String content) {
    return DomainOptions.NONE.withFile(AppLinkFile.APPLE, Optional.of(content));
  }

  @Test
  void onlyAnExistingDomainCanBeChanged() {
    Fallbacks changed = Fallbacks.NONE.withBase(Optional.of("https://example.org/"));
    assertThat(DomainRules.change(domains(1), 1, old -> old.withFallbacks(changed)))
        .isEqualTo(new Domains.Saved(domain(1).withFallbacks(changed)));
    assertThat(DomainRules.change(domains(1), 2, old -> old.withFallbacks(changed)))
        .isEqualTo(new Domains.Missing());
  }

  @Test
  void theDefaultDomainIsNotRemovable() {
    assertThat(IntStream.range(0, 3).filter(number -> DomainRules.isRemovable(domains(1), number)))
        .containsExactly(1);
  }

  private static DomainList domains(int count) {
    return new DomainList(
        NamedDomain.ofDefault(DomainKey.ofDefault(false)),
        IntStream.rangeClosed(1, count).mapToObj(DomainRulesTest::domain).toList());
  }

  private static NamedDomain domain(int number) {
    return new NamedDomain(new DomainKey(number, false), number + ".example", Fallbacks.NONE);
  }
}
