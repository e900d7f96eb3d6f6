package gotourl.store.cassandra.list;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.TargetHostFilter;
import gotourl.link.url.TargetHost;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelsTest {

  private static Link link(String code, String target, String title) {
    LinkContent content = LinkContent.to(target).withMetadata(new LinkMetadata(title, ""));
    return new Link(1, 1, key(code), content, Instant.EPOCH, Instant.EPOCH);
  }

  @Test
  void aPlainLinkHasSixLabels() {
    assertThat(Labels.of(link("aB3xK9q", "https://www.example.com/?source=a/b", "")))
        .containsExactlyInAnyOrder(
            "s:all", "s:domain:0", "code:ab", "code:ab3x", "w:exa", "w:exampl");
  }

  @Test
  void aWordsLabelsHaveNoAccents() {
    assertThat(Labels.of(link("a", "mailto:a", "Résumé")))
        .containsExactlyInAnyOrder("s:all", "s:domain:0", "w:res", "w:resume");
  }

  @Test
  void utmValuesHaveTheirOwnLimitOnLabels() {
    String many = IntStream.range(100, 200).mapToObj(i -> "-" + i).collect(Collectors.joining());
    String query =
        "?utm_medium=paid_social&token=secret&UTM_Campaign=%C3%9Cber%20uns+now&utm_id=5%";
    assertThat(Labels.of(link("a", "https://a.test/path" + query + "&utm_term=" + many, "")))
        .contains("w:path", "w:pai", "w:social", "w:uber", "w:uns", "w:now", "w:100")
        .doesNotContain("w:sec", "w:utm", "w:199");
  }

  @Test
  void aLongTitleHasALimitedNumberOfLabels() {
    String title =
        IntStream.range(0, LinkMetadata.MAX_TITLE_LENGTH)
            .mapToObj(i -> Character.toString(0x20000 + i))
            .collect(Collectors.joining());
    assertThat(Labels.of(link("a", "mailto:a", title))).hasSize(2 + 48);
  }

  @Test
  void thePathAndTheNoteHaveALimitedNumberOfLabels() {
    String path = IntStream.range(100, 200).mapToObj(i -> "/" + i).collect(Collectors.joining());
    String note = IntStream.range(200, 300).mapToObj(i -> " " + i).collect(Collectors.joining());
    Link link = link("a", "https://a.test/%C3%9Cber" + path, "");

    assertThat(Labels.of(link.withContent(link.content().withMetadata(new LinkMetadata("", note)))))
        .contains("w:uber", "w:100", "w:121", "w:200", "w:247")
        .doesNotContain("w:122", "w:248");
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.b.c.d.e.f.g.h.i.shop.example.co.uk/, example.co.uk",
    "https://a.b.c.d.e.f.g.h.i.j.com/, a.b.c.d.e.f.g.h.i.j.com",
    "https://user@WWW.Example.com.:8443/, www.example.com",
    "https://x.xn--bcher-kva.example/, xn--bcher-kva.example",
    "http://0x7f.1/, 127.0.0.1",
    "http://in valid/, example.com"
  })
  void aLinkHasTheLabelsOfEveryHostFilterThatItPasses(String target, String host) {
    Link link = link("a", target, "");
    assertThat(new TargetHostFilter(new TargetHost(host)).isMetBy(link)).isTrue();
    Set<String> labels = Labels.of(link);
    assertThat(Labels.host(host))
        .isNotEmpty()
        .allSatisfy(some -> assertThat(labels).containsAnyElementsOf(some));
  }

  @Test
  void aTopLevelDomainHasNoLabels() {
    assertThat(Labels.host("com")).isEmpty();
  }
}
