package gotourl.api.link;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.json.JsonObject;
import gotourl.link.Link;
import gotourl.link.redirect.Explainer;
import gotourl.link.redirect.InactiveReason;
import gotourl.link.redirect.Redirector.Explained;
import gotourl.link.redirect.Redirector.Locked;
import gotourl.link.rule.Rules;
import gotourl.link.rule.Rules.Explanation.OfCondition;
import gotourl.link.rule.Rules.Explanation.OfRule;
import gotourl.link.service.LinkService;
import gotourl.visitor.CountryLookup.Location;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Serves {@code links/{code}/explain}: shows where a visitor would be redirected, and why. */
final class ExplainResource {

  private final Explainer explainer;

  ExplainResource(Explainer explainer) {
    this.explainer = explainer;
  }

  ApiResponse explain(RoutedCall call) throws ApiException {
    ExplainParameter.Query query = ExplainParameter.read(call);
    Link link = served(call.access(), call.link());
    Instant at = query.at.orElseGet(Instant::now);
    Explained explained =
        explainer.explain(
            link,
            new Explainer.SimulatedVisitor(
                query.userAgent,
                query.languages,
                new Location(query.country, query.region, query.city),
                query.query,
                query.suffix),
            at);
    return ApiResponse.json(200, Json.EXPLANATION, new Visit(link, at, explained));
  }

  /** Returns the link that has this code, or the one of the default domain that takes its place. */
  private static Link served(CallerAccess access, LinkName name) throws ApiException {
    LinkService links = access.links();
    int domain = access.key(name).domain();
    Optional<Link> own = access.find(name);
    return own.or(() -> access.find(new LinkName(name.code(), Optional.empty())))
        .map(link -> links.current(link))
        .filter(link -> own.isPresent() || links.mayBorrow(domain, link))
        .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
  }

  private static String code(InactiveReason reason) {
    return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  record Visit(Link link, Instant at, Explained explained) {}

  static final class Json {
    private static final JsonObject<OfCondition> CONDITION =
        new JsonObject<OfCondition>()
            .field("type", TEXT, each -> each.condition().type())
            .optional("name", TEXT, each -> each.condition().name())
            .field("value", TEXT.orNull(), each -> each.condition().value())
            .field("holds", FLAG, OfCondition::holds)
            .field("fact", TEXT, OfCondition::fact)
            .doc("The visitor's value that the condition was compared with.");

    private static final JsonObject<OfRule> RULE =
        new JsonObject<OfRule>()
            .field("longUrl", TEXT, OfRule::target)
            .field("holds", FLAG, OfRule::holds)
            .field(
                "conditions",
                CONDITION.list().with("maxItems", Rules.MAX_CONDITIONS),
                OfRule::conditions);

    private static final JsonObject<Explained> OUTCOME =
        new JsonObject<Explained>()
            .field("leadsTo", TEXT.asOptional(), Explained::target)
            .doc("The target for this visitor. Null if there is no redirect.")
            .field("needsPassword", FLAG, each -> each.decision() instanceof Locked)
            .doc("Whether the visitor must enter a password.")
            .field("obstacle", TEXT.from(InactiveReason::message).asOptional(), Explained::obstacle)
            .doc(
                "Why the link is inactive. Null if it is active. An inactive link redirects only to its expiredUrl.")
            .optional(
                "obstacleCode", TEXT.from(ExplainResource::code).asOptional(), Explained::obstacle)
            .doc(
                "The same reason for programs: disabled, binned, not-yet-valid, expired, used-up, moved, path-not-taken or refused.")
            .field("decidedBy", COUNT.nullFor(-1), each -> each.rules().decisive().orElse(-1))
            .doc(
                "The zero-based index of the matching rule. Null if the link's own longUrl applies.")
            .field(
                "rules",
                RULE.list().with("maxItems", Rules.MAX_RULES),
                each -> each.rules().rules());

    static final JsonObject<Visit> EXPLANATION =
        new JsonObject<Visit>()
            .field("shortCode", TEXT, visit -> visit.link.key().code())
            .field("at", TIME, Visit::at)
            .doc("The time of the simulated visit.")
            .include(OUTCOME, Visit::explained)
            .named("LinkExplanation");

    private Json() {}
  }
}
