package gotourl.link.field;

import gotourl.link.CodeNames;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.rule.Rule;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of links, including the computed ones.
 *
 * @param linkOf finds the link of an alias or previous code, and returns any other link unchanged
 */
public record LinkValues(
    ShortUrls urls, LinkStates states, CodeNames codes, UnaryOperator<Link> linkOf) {

  /** Creates an instance for a reader who may see all domains, and reads only current codes. */
  public LinkValues(ShortUrls urls, LinkStates states) {
    this(urls, states, new CodeNames(number -> urls.domains().current().of(number)), link -> link);
  }

  /**
   * Returns the value of a field, or null if it is unset. Write-only fields and fields of the kind
   * {@link ValueType.Kind#JSON} are not supported.
   */
  public @Nullable Object get(LinkField field, Link link) {
    return switch (field) {
      case SHORT_CODE -> link.key().code();
      case SHORT_URL -> urls.shortUrl(link.key());
      case LONG_URL -> link.target();
      case DOMAIN -> urls.isInDefaultDomain(link.key()) ? null : urls.domainName(link.key());
      case TAGS -> link.metadata().tags().names().stream().map(TagName::text).toList();
      case RULE_IDS -> link.settings().rules().rules().stream().map(Rule::id).toList();
      case HAS_PASSWORD -> link.settings().password().isPresent();
      case VERSION -> (long) link.version();
      case AUTHOR -> unless(LinkContent.NO_AUTHOR, link.author());
      case CREATED_AT -> link.created();
      case CHANGED_AT -> link.changed();
      case STATE -> states.of(link).label();
      case VISITS_COUNTED -> {
        Link counted = link.settings().hasVisitLimit() ? linkOf.apply(link) : link;
        yield unless(LinkStore.VISITS_UNKNOWN, states.visits().applyAsInt(counted.number()));
      }
      case MOVED_TO -> codes.movedTo(link).orElse(null);
      case FORMER_CODES -> codes.previousCodes(link);
      default -> field.get(link.settings(), link.metadata());
    };
  }

  private static @Nullable Long unless(int unset, int number) {
    return number == unset ? null : (long) number;
  }
}
