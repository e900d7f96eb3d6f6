package gotourl.api.click;

import gotourl.click.ClickStore.LinkName;
import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks up the short code and domain for the link number that is stored with each click.
 *
 * @param totals restricted to the caller's links, so that any other link appears to be deleted
 * @param all unrestricted, to find the link of a previous code in a domain that the caller cannot
 *     see
 * @param isShown rejects further links in {@link #ofCurrentCode}, which then appear to be deleted
 */
record LinkLabels(LinkClicks totals, LinkClicks all, ShortUrls urls, Predicate<Link> isShown) {

  /**
   * The label of a link or of an orphan visit (a visit that matched no link). All fields are empty
   * for a deleted link.
   *
   * @param value the short code of the link, or the kind of orphan visit
   * @param domain empty for the default domain
   * @param shortUrl empty for an orphan visit
   * @param title empty if the link has none, or if it is not shown
   */
  record Label(String value, String domain, String shortUrl, String title) {

    static final Label REMOVED = new Label("", "", "", "");
  }

  /** Returns the label with the link's current short code and its title. */
  Label ofCurrentCode(long number) {
    return label(
        number,
        visited -> {
          Link current = totals.currentLink(visited);
          return isShown.test(current) ? label(current, current.metadata().title()) : Label.REMOVED;
        });
  }

  /** Returns the label with the short code that was visited, which may be a previous code. */
  Label of(long number) {
    return label(number, visited -> label(visited, ""));
  }

  /** Returns the domain and code for a click export. A visit that matched no link has no code. */
  LinkName name(long number) {
    Label label = of(number);
    return new LinkName(label.domain(), Orphan.isOrphan(number) ? "" : label.value());
  }

  private Optional<Link> link(long number) {
    return find(totals, number)
        .or(() -> find(all, number).map(all::currentLink).filter(totals.links()::canAccess));
  }

  private static Optional<Link> find(LinkClicks source, long number) {
    return source.links().find(number);
  }

  private Label label(long number, Function<Link, Label> ofLink) {
    return Orphan.of(number)
        .map(kind -> new Label(kind.apiName(), orphansDomain(number), "", ""))
        .orElseGet(() -> link(number).map(ofLink).orElse(Label.REMOVED));
  }

  private Label label(Link link, String title) {
    LinkKey key = link.key();
    return new Label(
        key.code(),
        urls.isInDefaultDomain(key) ? "" : urls.domainName(key),
        urls.shortUrl(key),
        title);
  }

  private String orphansDomain(long number) {
    return urls.domains()
        .current()
        .of(Orphan.domain(number))
        .filter(domain -> !domain.isDefault())
        .map(NamedDomain::name)
        .orElse("");
  }
}
