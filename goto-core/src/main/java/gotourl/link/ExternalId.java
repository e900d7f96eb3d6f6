package gotourl.link;

import java.util.Optional;

/**
 * The ID that an application has given a link, which is unique within the link's domain. Only the
 * record of a link's current code has one, and a link in the trash keeps it.
 *
 * @param domain the number of the domain
 */
public record ExternalId(int domain, String text) {

  /** The maximum length in code points, which fits a UUID with a prefix, or an email address. */
  public static final int MAX_LENGTH = 255;

  /** Separates the parts of an ID such as {@code cust_42:welcome}. */
  private static final char SEPARATOR = ':';

  /** Returns the ID that a link with this content has in this domain. */
  public static Optional<ExternalId> of(int domain, LinkContent content) {
    return of(domain, content.metadata());
  }

  public static Optional<ExternalId> of(Link link) {
    return of(link.key().domain(), link.metadata());
  }

  public static Optional<ExternalId> of(int domain, LinkMetadata metadata) {
    return metadata.externalId().isEmpty()
        ? Optional.empty()
        : Optional.of(new ExternalId(domain, metadata.externalId()));
  }

  /** Returns the ID of {@code link}, unless {@code other} has it too. */
  public static Optional<ExternalId> onlyOf(Link link, Link other) {
    return of(link).filter(id -> !id.isOf(other));
  }

  public boolean isOf(Link link) {
    return link.key().domain() == domain && link.metadata().externalId().equals(text);
  }

  /** Returns the text before the first colon, which all IDs that match a {@link Prefix} share. */
  public static String firstPart(String text) {
    int end = text.indexOf(SEPARATOR);
    return end < 0 ? text : text.substring(0, end);
  }

  /**
   * Matches the links whose ID begins with these whole parts. {@code cust_42} matches itself and
   * {@code cust_42:welcome}, but not {@code cust_421}.
   *
   * @param parts a text that is not empty, and may end with a colon
   */
  public record Prefix(String parts) implements LinkFilter.Condition {
    @Override
    public boolean isMetBy(Link link) {
      String id = link.metadata().externalId();
      return id.startsWith(parts)
          && (id.length() == parts.length()
              || id.charAt(parts.length()) == SEPARATOR
              || id.charAt(parts.length() - 1) == SEPARATOR);
    }
  }
}
