package gotourl.link.service;

import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.url.PathSuffix;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A URL that redirects now, and that a write takes away from its link.
 *
 * @param domain the domain of the URL
 * @param code the path of the URL, or its start if {@code isBelow}
 * @param isBelow whether only longer paths are taken
 * @param visit what a request for the URL reaches now
 */
public record Takeover(NamedDomain domain, String code, boolean isBelow, Match visit) {

  /** How the URL has so far reached its link. */
  public enum Kind {
    DEFAULT_LINK("hides-default-link"),
    FORWARDED_PATH("hides-forwarded-path"),
    SIMILAR_CODE("hides-similar-code");

    private final String code;

    Kind(String code) {
      this.code = code;
    }

    /** Returns the code of the warning, which never changes. */
    public String code() {
      return code;
    }
  }

  /**
   * The empty path, and a path of each length that a template can tell apart. Their segments have a
   * space, so they are part of no link's code.
   */
  static final List<PathSuffix> SUFFIXES =
      IntStream.rangeClosed(0, 9)
          .mapToObj(
              depth -> Objects.requireNonNull(PathSuffix.of(Collections.nCopies(depth, "a b"))))
          .toList();

  private static final Pattern FIRST_LETTER = Pattern.compile("\\p{L}");

  public Kind kind() {
    if (!domain.isDefault() && visit.link().key().domain() == DomainKey.DEFAULT_NUMBER) {
      return Kind.DEFAULT_LINK;
    }
    return visit.suffix().isEmpty() ? Kind.SIMILAR_CODE : Kind.FORWARDED_PATH;
  }

  /**
   * Finds a URL with a spelling of this code, or below one, that the write takes over on a domain.
   *
   * @param counts selects the takeovers that are of interest
   */
  static Optional<Takeover> find(
      PlannedWrite write, String code, NamedDomain domain, Predicate<Takeover> counts) {
    Optional<Takeover> exact = findAt(write, code, domain, counts);
    // The write can also make a spelling ambiguous, so that it reaches no link any more.
    return exact.isPresent() || !write.hasFoundLinks()
        ? exact
        : otherCases(code)
            .flatMap(other -> findAt(write, other, domain, counts).stream())
            .findFirst();
  }

  /** Returns up to three spellings, so that one is left if two links have the others as codes. */
  private static Stream<String> otherCases(String code) {
    String lower = code.toLowerCase(Locale.ROOT);
    String capitalized =
        FIRST_LETTER.matcher(lower).replaceFirst(letter -> letter.group().toUpperCase(Locale.ROOT));
    return Stream.of(code.toUpperCase(Locale.ROOT), lower, capitalized)
        .distinct()
        .filter(other -> !other.equals(code));
  }

  private static Optional<Takeover> findAt(
      PlannedWrite write, String code, NamedDomain domain, Predicate<Takeover> counts) {
    LinkSettings settings = write.after().settings();
    List<PathSuffix> suffixes =
        settings.takesPaths()
            ? SUFFIXES.stream().filter(settings::takes).toList()
            : List.of(PathSuffix.NONE);
    // All longer paths need the same lookups, so none matches if the first two found nothing.
    for (int i = 0; i < suffixes.size() && (i < 2 || write.hasFoundLinks()); i++) {
      Optional<Takeover> found = compare(write, domain, code, suffixes.get(i)).filter(counts);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a URL that the write takes over from another code of the default domain. The domain's own
   * lenient matches come first, so this includes the code at the end of a sentence.
   */
  static Optional<Takeover> ofBorrowedCode(
      PlannedWrite write, String code, NamedDomain domain, Predicate<Takeover> counts) {
    return Stream.concat(
            Stream.of(compare(write, domain, code + ".", PathSuffix.NONE)),
            SUFFIXES.stream().map(suffix -> compare(write, domain, code, suffix)))
        .flatMap(Optional::stream)
        .filter(counts)
        .findFirst();
  }

  private static Optional<Takeover> compare(
      PlannedWrite write, NamedDomain domain, String code, PathSuffix suffix) {
    String path = suffix.isEmpty() ? code : code + "/" + suffix;
    Match now = write.resolve(domain.domain(), path, false).orElse(null);
    if (now == null || write.isOwn(now.link())) {
      return Optional.empty();
    }
    Optional<LinkKey> then =
        write.resolve(domain.domain(), path, true).map(match -> match.link().key());
    return then.equals(Optional.of(now.link().key()))
        ? Optional.empty()
        : Optional.of(new Takeover(domain, code, !suffix.isEmpty(), now));
  }
}
