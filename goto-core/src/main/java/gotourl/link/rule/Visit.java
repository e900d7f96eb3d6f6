package gotourl.link.rule;

import gotourl.visitor.LanguageRange;
import gotourl.visitor.Visitor;
import java.time.Instant;

/**
 * The input for evaluating rules: the visitor, the link number and the time of the visit.
 *
 * @param minLanguageRank the {@linkplain Visitor#rank rank} that a preferred language must reach
 */
public record Visit(Visitor visitor, long link, Instant at, long minLanguageRank) {

  public Visit(Visitor visitor, long link, Instant at) {
    this(visitor, link, at, LanguageRange.NOT_ACCEPTED + 1);
  }
}
