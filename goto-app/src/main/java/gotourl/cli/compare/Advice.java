package gotourl.cli.compare;

import static gotourl.cli.compare.Finding.Result.MISSING_HERE;
import static gotourl.cli.compare.Finding.Result.MISSING_THERE;
import static gotourl.cli.compare.Finding.Result.OTHER_STATUS;
import static gotourl.cli.compare.Finding.Result.OTHER_TARGET;
import static gotourl.cli.compare.Finding.Result.SKIPPED;
import static gotourl.cli.compare.Finding.Result.UNKNOWN;

import gotourl.cli.client.ApiClient;
import gotourl.cli.compare.Finding.Result;
import gotourl.cli.compare.PublishedUrls.Probe;
import gotourl.cli.compare.Verdict.Kind;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.SourceLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains a {@link Verdict} with the row and Goto's link, and chooses the remedy. It can find a
 * difference that the responses do not show, but none of its findings can be "same".
 */
record Advice(Probe probe, Verdict verdict, Simulation here, PublishedUrls source, ApiClient api) {

  /** Matches the slashes and segments of a made-up path. */
  private static final String SAMPLE_PATH = "%2F|/|10\\d";

  /** Returns what is wrong with a URL although both services answer alike. */
  Optional<Finding> objection() throws CommandException {
    if (old().isRedirect()
        && old().matches(here.reply())
        && (here.isActive() || !isLandingPage())) {
      return here.isActive()
          ? fields().expiry()
          : fields().mismatch().filter(_ -> !probe.isActive());
    }
    return isInactiveOnBothSides() && !followsLink()
        ? fields().mismatch()
        : Optional.of(difference());
  }

  private boolean isInactiveOnBothSides() {
    // The row of an alias says nothing about the state of its link, so Goto's state stands in.
    boolean mayBeAlias = source.areOwnLinks() || !probe.link().settings().isCurrentCode();
    boolean isStoppedHere = !here.link().isEmpty() && !here.text("state").equals("active");
    boolean shouldRedirect = probe.isActive() && !(mayBeAlias && isStoppedHere);
    return !shouldRedirect && !here.isActive();
  }

  Finding difference() throws CommandException {
    if (!probe.intendedChange().isEmpty()
        && old().isRedirect()
        && here.reply().location().split("101", -1).length
            == old().location().split("101", -1).length
        && old().replacing(SAMPLE_PATH, "").equals(here.reply().replacing(SAMPLE_PATH, ""))) {
      return finding(SKIPPED, "The import changed this on purpose: " + probe.intendedChange());
    }
    if (followsLink()) {
      return here.isActive() ? ofActiveLink() : ofMissingLink();
    }
    Kind kind = verdict.oldKind();
    if (kind == Kind.OWN_PAGE && verdict.result() == MISSING_HERE && isInactiveOnBothSides()) {
      return fields()
          .mismatchOrSkipped(
              "The link is inactive, but the old service redirects to one of its own pages. Check whether visitors still need that page.");
    }
    if (!probe.isActive() && here.isActive() && !(kind == Kind.PROMPT && here.isProtected())) {
      return fields().ofStoppedLink();
    }
    boolean mayBePrompt = kind == Kind.PROMPT || kind == Kind.OWN_PAGE;
    if (mayBePrompt && here.isProtected()) {
      return fields().ofProtectedLink();
    }
    if (mayBePrompt && probe.isProtected()) {
      return here.isActive() ? fields().ofOpenLink() : ofMissingLink();
    }
    return switch (kind) {
      case LIKE_UNKNOWN -> ofUnknownCode();
      case OWN_PAGE ->
          finding(
              here.isActive() ? OTHER_TARGET : MISSING_HERE,
              "The old service redirects to one of its own pages, so the link may be banned, expired or protected there. Compare with a source that has its current state.");
      default ->
          finding(
              UNKNOWN,
              old().isRedirect()
                  ? "The old service redirects to another form of the same URL. Compare that form with -old."
                  : "The old service sent no redirect. It may show a warning, a password form, a bot check or an error. Open the URL in a browser.");
    };
  }

  private Reply old() {
    return verdict.old();
  }

  /** Returns whether the old service redirects to what seems to be the target of a link. */
  private boolean followsLink() {
    String page = UrlParts.withoutQuery(probe.link().target());
    return switch (verdict.oldKind()) {
      case OTHER_SITE -> true;
      case OWN_PAGE ->
          (probe.isSample() && probe.isActive() && !here.isProtected())
              || old().replacing("[?#].*", "").redirectsTo(page)
              || (!here.isProtected() && old().redirectsTo(here.reply().location()));
      case LIKE_UNKNOWN -> old().isRedirect() && !isLandingPage();
      case PROMPT, ERROR -> false;
    };
  }

  /** A link may redirect to the page that unknown codes also get, which is often the home page. */
  private boolean isLandingPage() {
    return verdict.oldKind() == Kind.LIKE_UNKNOWN && !old().redirectsTo(probe.link().target());
  }

  private FieldCheck fields() {
    return new FieldCheck(probe, old(), here, source);
  }

  private Finding ofUnknownCode() {
    if (here.isReserved()) {
      return fields().ofReservedPath();
    }
    if (here.isActive()) {
      return finding(
          MISSING_THERE,
          source.areLeftovers()
              ? fields().leftoverAdvice()
              : "The old service treats this URL as unknown. If the link was deleted there, use goto rm %s. Otherwise, check -old."
                  .formatted(here.text("shortUrl")));
    }
    return switch (verdict.result()) {
      case SAME ->
          finding(
              UNKNOWN,
              "The link should be active, but neither side knows this URL. Check that -old has the old service's host and base path, and that the source is current.");
      case MISSING_THERE ->
          finding(
              MISSING_THERE,
              "Goto redirects this inactive link. Check its expiredUrl and the domain's redirects.");
      default ->
          finding(
              verdict.result(),
              "The old service redirects all unknown codes like this. Set the domain's unknownRedirect, which responds with 302.");
    };
  }

  private Finding ofMissingLink() throws CommandException {
    if (here.isReserved()) {
      return fields().ofReservedPath();
    }
    Optional<Finding> extended =
        here.text("state").equals("expired") && old().redirectsTo(here.text("longUrl"))
            ? fields().expiry()
            : Optional.empty();
    if (extended.isPresent()) {
      return extended.get();
    }
    if (!here.link().isEmpty() && (here.isExact() || !here.text("state").equals("active"))) {
      return finding(
          MISSING_HERE,
          here.text("state").equals("active")
              ? "The server's URL policy blocks the destination of %s."
                  .formatted(here.text("shortUrl"))
              : "%s is %s in Goto. If it should redirect, use goto edit or goto restore."
                  .formatted(
                      here.text("shortUrl"), here.text("state").replace("binned", "in the trash")));
    }
    if (here.code().isEmpty()) {
      return finding(
          MISSING_HERE,
          "The path is not a valid short code, or is outside Goto's base path. Redirect it in a reverse proxy.");
    }
    if (!probe.refusal().isEmpty()) {
      return finding(MISSING_HERE, "Goto has no link for this URL. " + probe.refusal());
    }
    return withCreation(
        MISSING_HERE,
        here.domain().equals(DomainKey.DEFAULT_NAME)
            ? "The default domain has no link for this URL. Import it, and check the import's report."
            : "The domain %s has no link for this URL. Import it without -domain, move it with goto edit LINK -to-domain %1$s, or serve the default domain's links with goto domains edit %1$s -use-default-links."
                .formatted(here.domain()));
  }

  private Finding ofActiveLink() throws CommandException {
    String name = here.text("shortUrl");
    boolean isKnownTarget =
        Stream.concat(Stream.of(here.link()), JsonTree.objects(here.link().get("rules")).stream())
            .anyMatch(each -> old().redirectsTo(JsonTree.text(each, "longUrl")));
    if (here.isProtected()) {
      return finding(
          isKnownTarget ? OTHER_STATUS : UNKNOWN,
          "In Goto, %s needs a password or a sign-in. Remove that only if the link should be public."
              .formatted(name));
    }
    if (probe.isProtected()) {
      return fields().ofOpenLink();
    }
    if (!probe.isActive() && !isKnownTarget) {
      return finding(
          OTHER_TARGET,
          "The link is inactive in the source, but the old service redirects. Check which destination %s should have."
              .formatted(name));
    }
    Result result = old().redirectsTo(here.reply().location()) ? OTHER_STATUS : OTHER_TARGET;
    if (result == OTHER_TARGET && !JsonTree.objects(here.link().get("rules")).isEmpty()) {
      return finding(
          isKnownTarget ? UNKNOWN : result,
          "The destination of %s depends on the visitor. Check its redirect rules."
              .formatted(name));
    }
    if (fields().isShared()) {
      return finding(
          result,
          "This host shares %s with other hosts. To give each host its own domain, import again with -hosts add."
              .formatted(name));
    }
    if (!here.isExact()) {
      return withCreation(
          result,
          "Goto answers with the link %s. Edit its destination, status or path forwarding, or give this URL its own link."
              .formatted(name));
    }
    return checked(
        result,
        result == OTHER_STATUS
            ? "Set the link's -redirect-status to %d, or the server's -redirect for all links."
                .formatted(old().status())
            : "Change the destination with goto edit %s -url URL.".formatted(name),
        isLinkStatus() ? here.replacement(old(), fields().expiryChange()) : "",
        result == OTHER_STATUS ? List.of() : List.of(old().location()));
  }

  private Finding withCreation(Result result, String remedy) throws CommandException {
    SourceLink row = probe.link();
    boolean isPossible =
        here.isAvailable()
            && !probe.isSample()
            && !source.areOwnLinks()
            && probe.refusal().isEmpty()
            && isLinkStatus()
            && ((probe.isActive() && !probe.isProtected()) || old().redirectsTo(row.target()));
    String fix = isPossible ? here.creation(row, old()) : "";
    if (fix.isEmpty() || !(RulesReader.read(row.rules()) instanceof Rules.Valid(Rules rules))) {
      return finding(result, remedy);
    }
    LinkContent content =
        LinkContent.to(rules.isEmpty() ? old().location() : row.target())
            .withSettings(row.settings().withRules(rules));
    List<String> targets = new ArrayList<>();
    String note = "";
    for (LinkContent.Url url : content.urls()) {
      switch (url.kind()) {
        case TARGET, RULE -> targets.add(url.text());
        case TEMPLATE -> targets.add(row.settings().template().orElseThrow().directory());
        // The import skips such a URL and creates the link, so the fix is still offered.
        case EXPIRED ->
            note =
                Simulation.refusal(api, List.of(url.text()))
                    .map(reason -> " Goto does not accept the link's expiredUrl. " + reason)
                    .orElse("");
      }
    }
    return checked(result, remedy + note, fix, targets);
  }

  /** Offers a fix only if the server accepts the targets that it adds. */
  private Finding checked(Result result, String remedy, String fix, List<String> targets)
      throws CommandException {
    Optional<String> refusal =
        fix.isEmpty() || targets.isEmpty() ? Optional.empty() : Simulation.refusal(api, targets);
    return refusal.isPresent()
        ? finding(result, "Goto does not accept the old service's destination. " + refusal.get())
        : finding(result, remedy, fix);
  }

  private boolean isLinkStatus() {
    return LinkSettings.isStatus(old().status());
  }

  private Finding finding(Result result, String remedy) {
    return finding(result, remedy, "");
  }

  private Finding finding(Result result, String remedy, String fix) {
    return fields().finding(result, remedy, fix);
  }
}
