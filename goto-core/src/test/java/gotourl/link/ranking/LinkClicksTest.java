package gotourl.link.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.LinkGroup;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryStore;
import gotourl.support.TagCounts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkClicksTest {

  private static final LinkGroup DOMAIN = LinkGroup.ofDomain(0);

  private final LinkClicks clicks =
      new LinkClicks(
          new LinkService(
              new MemoryStore(),
              new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()))),
          new MemoryClicks(true));

  @Test
  void aLinkHasJoinedATagWhenItLastGotIt() {
    List<Link> history =
        List.of(
            version(4, "always", "again"),
            version(3, "always", "again"),
            version(2, "always", "removed"),
            version(1, "always", "again"));

    assertThat(clicks.joinedGroups(history))
        .isEqualTo(
            Map.of(
                DOMAIN,
                Instant.EPOCH,
                LinkGroup.ofTag("always"),
                Instant.EPOCH,
                LinkGroup.ofTag("again"),
                saved(3)));
  }

  @Test
  void nothingIsAssumedAboutAMissingVersion() {
    assertThat(clicks.joinedGroups(List.of(version(4), version(3), version(1))))
        .isEqualTo(Map.of(DOMAIN, saved(3)));
  }

  private static Link version(int number, String... tags) {
    LinkContent plain = LinkContent.to("https://example.org/");
    LinkContent tagged = plain.withMetadata(plain.metadata().withTags(TagCounts.tags(tags)));
    return new Link(1, number, Keys.key("docs"), tagged, saved(1), saved(number));
  }

  private static Instant saved(int version) {
    return Instant.parse("2026-11-01T08:00:00Z").plusSeconds(version);
  }
}
