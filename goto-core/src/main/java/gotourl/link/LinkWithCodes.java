package gotourl.link;

import gotourl.link.code.LinkKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A link with all its short codes, which is what people think of as one link.
 *
 * <p>The stores keep one {@link Link} record per code. The record of the current code has the
 * link's content, and each other record points to it. Code outside the stores resolves any code to
 * this type, instead of following those pointers itself.
 *
 * @param link the record of the current code
 * @param otherCodes the records of the aliases, followed by the records of the previous codes
 */
public record LinkWithCodes(Link link, List<Link> otherCodes) {
  public LinkWithCodes {
    otherCodes = List.copyOf(otherCodes);
  }

  /**
   * Finds the link that a record belongs to. An alias or previous code that no link lists, as after
   * a crash, is returned on its own.
   */
  public static LinkWithCodes of(Link any, Function<LinkKey, Optional<Link>> find) {
    Link link = linkOf(any, find);
    return new LinkWithCodes(link, CodeChangeRules.previousCodes(link, find));
  }

  /** Works like {@link #of}, but reads only the record of the current code. */
  public static Link linkOf(Link any, Function<LinkKey, Optional<Link>> find) {
    return listing(any, find).orElse(any);
  }

  /** Finds the link that lists this alias or previous code. It is empty for any other record. */
  public static Optional<Link> listing(Link code, Function<LinkKey, Optional<Link>> find) {
    return code.successor().flatMap(find).filter(link -> link.isSuccessorOf(code));
  }

  /** Returns the records of all codes, starting with the current one. */
  public Stream<Link> records() {
    return Stream.concat(Stream.of(link), otherCodes.stream());
  }

  /** Returns the numbers under which the link's clicks are stored. */
  public LongStream numbers() {
    return Stream.concat(records().map(Link::number), link.lineage().deletedCodes().stream())
        .mapToLong(Long::longValue)
        .distinct();
  }

  /** Returns the {@link #numbers} besides the link's own. */
  public LongStream otherNumbers() {
    return numbers().filter(number -> number != link.number());
  }

  /** Returns the role of a code in this link, or empty if the code is not one of its codes. */
  public Optional<CodeKind> kindOf(LinkKey key) {
    if (records().noneMatch(each -> each.key().equals(key))) {
      return Optional.empty();
    }
    if (key.equals(link.key())) {
      return Optional.of(CodeKind.PRIMARY);
    }
    boolean isAlias = link.metadata().aliases().contains(link.key().referenceTo(key));
    return Optional.of(isAlias ? CodeKind.ALIAS : CodeKind.PREVIOUS);
  }
}
