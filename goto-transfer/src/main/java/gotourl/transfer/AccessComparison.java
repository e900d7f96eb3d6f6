package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.Restriction;
import gotourl.link.service.CodeHolder;
import gotourl.transfer.model.BlockingReads;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Compares who can follow a short code with two sets of settings. */
record AccessComparison(LinkStore store) {

  /** Returns the warnings for replacing a link's settings. */
  List<AccessWarning> ofReplacing(Link link, LinkSettings replacement) {
    return compare(
        link,
        replacement,
        (before, after) ->
            AccessWarning.morePublic(
                link.key().code(), Restriction.lost(before, after, Instant.now())));
  }

  /** Returns the warnings for keeping a link instead of applying the imported settings. */
  List<AccessWarning> ofKeeping(Link link, LinkSettings imported) {
    return compare(
        link,
        imported,
        (kept, ignored) -> {
          Set<Restriction> missing = Restriction.lost(ignored, kept, Instant.now());
          if (store.domains().current().isPrivate(link.key().domain())) {
            missing.remove(Restriction.PRIVATE);
          }
          if (kept.password().isPresent()) {
            missing.remove(Restriction.PASSWORD);
          }
          return AccessWarning.staysPublic(link.key().code(), missing);
        });
  }

  /** Returns the warning for keeping a link that expires sooner than with the imported settings. */
  List<AccessWarning> ofEnding(Link link, LinkSettings imported) {
    return compare(
        link,
        imported,
        (kept, ignored) -> {
          Set<Restriction> limits = Restriction.lost(kept, ignored, Instant.now());
          limits.retainAll(List.of(Restriction.VALID_UNTIL, Restriction.MAX_VISITS));
          return AccessWarning.endsEarlier(link.key().code(), limits);
        });
  }

  private List<AccessWarning> compare(
      Link link,
      LinkSettings other,
      BiFunction<LinkSettings, LinkSettings, List<AccessWarning>> comparison) {
    return link.settings().movedTo().equals(other.movedTo())
        ? comparison.apply(link.settings(), other)
        : comparison.apply(
            visited(link), visited(link.withContent(link.content().withSettings(other))));
  }

  private LinkSettings visited(Link record) {
    return CodeHolder.of(record, key -> BlockingReads.find(store, key))
        .visitedSettings(store.domains().current());
  }
}
