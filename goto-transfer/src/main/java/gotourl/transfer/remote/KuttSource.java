package gotourl.transfer.remote;

import gotourl.link.field.LinkField;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.OptionalValues;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import gotourl.transfer.model.SourceValue;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads from a running Kutt server: first the domains, and then the links, oldest first. It uses
 * version 2 of the API, which both Kutt 2 and Kutt 3 provide. An administrator's API key can read
 * the links of all users. Any other key can read only its owner's links.
 *
 * <p>Source: docs/api and the server's source in thedevs-network/kutt.
 *
 * <p>From Kutt 2, the domains of other users are imported by name only, without their homepage.
 */
final class KuttSource implements Source {

  static final String PRODUCT = "Kutt";

  static final String KEY_HEADER = "X-API-KEY";

  static final String API = "/api/v2";

  /** The domain limit, ten times what a store can hold. Links on further domains are rejected. */
  private static final int MAX_DOMAINS = 10_000;

  private static final String PASSWORD =
      "the link has a password, which cannot be imported from Kutt; recreate the link manually";

  private final RemoteApiClient api;
  private final KuttPages pages;

  /** Rows to return before the next link is read. */
  private final Queue<Row> ready = new ArrayDeque<>();

  private final Set<String> domains = new HashSet<>();

  private boolean begun;
  private long links;

  KuttSource(RemoteApiClient api) {
    this.api = api;
    this.pages = new KuttPages(api);
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!begun) {
      begun = true;
      for (SourceDomain domain : KuttDomains.read(api)) {
        announce(domain);
      }
    }
    if (ready.isEmpty()) {
      JsonMembers link = pages.next();
      if (link != null) {
        ready.add(row(new RowPosition(RowPosition.Unit.LINK, ++links), link));
      }
    }
    return ready.poll();
  }

  private void announce(SourceDomain domain) {
    if (domains.size() < MAX_DOMAINS && domains.add(domain.name())) {
      ready.add(new Row.OfDomain(new RowPosition(RowPosition.Unit.DOMAIN, domains.size()), domain));
    }
  }

  /** Converts a link. Other users' domains can only be discovered through their links. */
  private Row row(RowPosition place, JsonMembers link) {
    SourceName name = SourceName.of(link, "address");
    try {
      SourceLink read = read(link, new OptionalValues(place, name.code(), ready::add));
      if (!read.domain().isEmpty()) {
        announce(KuttDomains.of(read.domain(), ""));
      }
      // Kutt returns the password hash to administrators, but in a format that Goto cannot verify.
      return link.isSet("password")
          ? name.unreadable(place, new InvalidRowException(PASSWORD, Code.PASSWORD_MISSING.of()))
              .about(read.withSettings(each -> each.withPassword(SourceLink.UNKNOWN_PASSWORD)))
          : new Row.Read(place, read);
    } catch (InvalidRowException fault) {
      return name.unreadable(place, fault);
    }
  }

  private static SourceLink read(JsonMembers link, OptionalValues optional)
      throws InvalidRowException {
    Optional<Instant> created = optional.read(() -> link.time("created_at"), Optional.empty());
    // With some databases, Kutt returns times without a zone. Those are in UTC.
    Optional<Instant> until = link.time("expire_in");
    // A banned link does not redirect, but its code stays in use.
    boolean enabled = !link.flag("banned", false);
    return SourceLink.of(
            link.text("address"), SourceValue.withPercentSignsEscaped(link.text("target")))
        .stating(
            LinkField.NOTE, LinkField.ENABLED, LinkField.VALID_UNTIL, LinkField.IMPORTED_VISITS)
        .withDomain(domain(link))
        .withNote(optional.read(() -> link.text("description"), ""))
        .withSettings(settings -> settings.withEnabled(enabled).withValidUntil(until))
        .withVisits(optional.read(() -> link.count("visit_count"), 0L))
        .withOrigin(origin -> created.map(origin::withCreated).orElse(origin));
  }

  /**
   * Returns the link's domain, or an empty string for the default domain. The default domain is
   * recognized by its missing domain ID, because for administrators Kutt returns a name for that
   * domain too.
   */
  private static String domain(JsonMembers link) throws InvalidRowException {
    return link.isNull("domain_id") ? "" : link.text("domain");
  }
}
