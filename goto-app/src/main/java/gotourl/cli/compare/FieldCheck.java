package gotourl.cli.compare;

import static gotourl.cli.compare.Finding.Result.MISSING_HERE;
import static gotourl.cli.compare.Finding.Result.MISSING_THERE;
import static gotourl.cli.compare.Finding.Result.OTHER_STATUS;
import static gotourl.cli.compare.Finding.Result.OTHER_TARGET;
import static gotourl.cli.compare.Finding.Result.SKIPPED;

import gotourl.cli.compare.Finding.Result;
import gotourl.cli.compare.PublishedUrls.Probe;
import gotourl.json.JsonTree;
import gotourl.link.LinkState;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.QuotedText;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the fields of a row with Goto's link, to find the differences that no response shows.
 *
 * @param old the response of the old service, or null if the URL was not requested
 */
record FieldCheck(Probe probe, @Nullable Reply old, Simulation here, PublishedUrls source) {

  /** Checks a link that has a visit limit on either side, and so must not be requested. */
  Finding ofLimitedLink() {
    return ofHiddenLink("The link has a visit limit, and a request could use up a visit.");
  }

  /** Checks a link whose response shows its target on neither side. */
  Finding ofProtectedLink() {
    return ofHiddenLink(
        "Both sides require a password or a sign-in, so the redirect was not checked.");
  }

  private Finding ofHiddenLink(String reason) {
    return source.areLeftovers() && here.isActive()
        ? finding(Result.UNKNOWN, reason + " " + leftoverAdvice())
        : mismatchOrSkipped(reason);
  }

  String leftoverAdvice() {
    return "The source lacks this link. Keep it if it comes from another import. If it was deleted in the old service, use goto rm %s."
        .formatted(here.text("shortUrl"));
  }

  Finding mismatchOrSkipped(String reason) {
    return mismatch().orElseGet(() -> finding(SKIPPED, reason));
  }

  /**
   * Checks a link that no response shows. If the row redirects now or later, the link must exist
   * and have the row's protection, limit, target and dates. Otherwise it must never redirect.
   */
  Optional<Finding> mismatch() {
    if (source.areOwnLinks()) {
      return Optional.empty();
    }
    boolean isLive = here.isActive() || here.is(LinkState.SCHEDULED);
    if (!probe.isActive() && probe.state() != LinkState.SCHEDULED) {
      return here.isActive() || (isLive && here.isExact())
          ? Optional.of(ofStoppedLink())
          : Optional.empty();
    }
    if (here.isReserved()) {
      return Optional.of(ofReservedPath());
    }
    // The row of an alias says nothing about the state of its link.
    if (probe.state() == LinkState.MOVED && !here.isActive() && !here.link().isEmpty()) {
      return Optional.empty();
    }
    if (!isLive && !here.is(LinkState.USED_UP)) {
      return Optional.of(
          finding(
              MISSING_HERE,
              "The link redirects now or later in the source, but is missing or inactive in Goto. Import it with -on-conflict update, and check the report."));
    }
    if (isLive && probe.isProtected() && !here.isRestricted()) {
      return Optional.of(ofOpenLink());
    }
    return start().or(this::limit).or(this::target).or(this::expiry);
  }

  Finding ofOpenLink() {
    return finding(
        OTHER_STATUS,
        "The link is protected in the source, but open to everyone in Goto. Use goto edit %s with -password or -private."
            .formatted(here.text("shortUrl")));
  }

  Finding ofStoppedLink() {
    Optional<Finding> early = start().filter(_ -> probe.state() == LinkState.SCHEDULED);
    if (early.isPresent()) {
      return early.get();
    }
    boolean isFixable = !probe.isSample() && probe.state() != LinkState.SCHEDULED;
    return finding(
        MISSING_THERE,
        "The link is inactive in the source, but %s is %s in Goto. Use goto edit %1$s -enabled=false."
            .formatted(here.text("shortUrl"), here.text("state")),
        isFixable ? here.replacement(Map.of("enabled", false)) : "");
  }

  /** Skips a path that no link can have, because no change in Goto would remove the difference. */
  Finding ofReservedPath() {
    return finding(SKIPPED, "Goto reserves this path. Redirect it in a reverse proxy.");
  }

  /** Compares the start dates, unless both have passed. */
  private Optional<Finding> start() {
    Optional<Instant> wanted = probe.link().settings().validSince();
    boolean matters = probe.state() == LinkState.SCHEDULED || here.is(LinkState.SCHEDULED);
    return matters && !wanted.equals(here.time("validSince"))
        ? otherValue("start date", wanted, here.time("validSince"), "-valid-since TIME", "")
        : Optional.empty();
  }

  private Optional<Finding> limit() {
    long wanted = probe.link().settings().maxVisits();
    long stored = JsonTree.count(here.link(), "maxVisits");
    boolean allowsMore = wanted > 0 && (stored == 0 || stored > wanted);
    // A refused row may lack its limit, or have the highest one in place of an unreadable one.
    boolean isStated =
        wanted > 0
            ? wanted < Integer.MAX_VALUE
            : source.hasVisitLimits() && probe.refusal().isEmpty();
    boolean mustEqual = describesLink() && (isStated || here.is(LinkState.USED_UP));
    return allowsMore || (mustEqual && wanted != stored)
        ? otherValue(
            "visit limit",
            Optional.of(wanted).filter(count -> count > 0),
            Optional.of(stored).filter(count -> count > 0),
            "-max-visits COUNT",
            "")
        : Optional.empty();
  }

  private Optional<Finding> otherValue(
      String name, Optional<?> wanted, Optional<?> stored, String option, String fix) {
    boolean isWaiting = probe.state() == LinkState.SCHEDULED;
    Result ifActive = isWaiting ? MISSING_THERE : OTHER_STATUS;
    Result ifInactive = isWaiting ? OTHER_STATUS : MISSING_HERE;
    return Optional.of(
        finding(
            here.isActive() ? ifActive : ifInactive,
            "The %s is %s in the source, but %s in Goto. Change it with goto edit %s %s."
                .formatted(
                    name,
                    wanted.map(Object::toString).orElse("not set"),
                    stored.map(Object::toString).orElse("not set"),
                    here.text("shortUrl"),
                    option),
            fix));
  }

  private Optional<Finding> target() {
    String target = probe.link().target();
    return !describesLink() || target.isEmpty() || here.hasTarget(target)
        ? Optional.empty()
        : Optional.of(
            finding(
                OTHER_TARGET,
                "The destination is %s in the source, but %s in Goto. Change it with goto edit %s -url URL."
                    .formatted(
                        QuotedText.of(target),
                        QuotedText.of(here.text("longUrl")),
                        here.text("shortUrl"))));
  }

  /** Returns a finding if the link has another expiry date than the row. */
  Optional<Finding> expiry() {
    Map<String, @Nullable Object> change = expiryChange();
    if (change.isEmpty()) {
      return Optional.empty();
    }
    return otherValue(
        "expiry date",
        probe.link().settings().validUntil(),
        here.time("validUntil"),
        "-valid-until TIME",
        isShared() ? "" : here.replacement(change));
  }

  /** Returns the field that gives the link the row's expiry date, if they are known to differ. */
  Map<String, @Nullable Object> expiryChange() {
    Optional<Instant> wanted = probe.link().settings().validUntil();
    return describesLink()
            && source.hasExpiryDates()
            && probe.refusal().isEmpty()
            && !wanted.equals(here.time("validUntil"))
        ? Collections.<String, @Nullable Object>singletonMap("validUntil", wanted.orElse(null))
        : Map.of();
  }

  /** Returns whether the link also answers for other hosts, which a fix would affect. */
  boolean isShared() {
    return source.hasSeveralHosts()
        && !UrlParts.split(here.text("shortUrl")).host().equals(probe.url().host());
  }

  /**
   * Returns whether the row has the fields of an active or scheduled link. An alias has only
   * copies.
   */
  private boolean describesLink() {
    return !source.areOwnLinks()
        && !probe.isSample()
        && (probe.state() == LinkState.ACTIVE || probe.state() == LinkState.SCHEDULED);
  }

  private Finding finding(Result result, String remedy) {
    return finding(result, remedy, "");
  }

  Finding finding(Result result, String remedy, String fix) {
    if (result == Result.SAME) {
      throw new IllegalArgumentException("only a verdict can be \"same\"");
    }
    Reply reply = old == null || here.isReserved() ? null : here.reply();
    return new Finding(result, probe.url().text(), old, reply, remedy, fix);
  }
}
