package gotourl.cli.compare;

import static gotourl.cli.compare.Finding.Result.MISSING_HERE;
import static gotourl.cli.compare.Finding.Result.MISSING_THERE;
import static gotourl.cli.compare.Finding.Result.OTHER_STATUS;
import static gotourl.cli.compare.Finding.Result.OTHER_TARGET;
import static gotourl.cli.compare.Finding.Result.SKIPPED;

import gotourl.cli.compare.Finding.Result;
import gotourl.cli.compare.PublishedUrls.Probe;
import gotourl.json.JsonTree;
import gotourl.link.LinkSettings;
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
    Finding skipped =
        finding(SKIPPED, "The link has a visit limit, and a request could use up a visit.");
    if (source.areOwnLinks()) {
      return source.areLeftovers() && here.isActive()
          ? finding(
              Result.UNKNOWN,
              "The source lacks this imported link, and a request could use up its visit limit. Check whether it was deleted in the old service.")
          : skipped;
    }
    if (!probe.isActive()) {
      return here.isActive() ? ofStoppedLink() : skipped;
    }
    if (here.isReserved()) {
      return ofReservedPath();
    }
    if (!here.isActive()) {
      return probe.state() == LinkState.MOVED || here.text("state").equals("used-up")
          ? skipped
          : finding(
              MISSING_HERE,
              "The source has a link with a visit limit, but Goto has no active link. Import it, and check the import's report.");
    }
    if (probe.isProtected() && !here.isProtected()) {
      return ofOpenLink();
    }
    int limit = probe.link().settings().maxVisits();
    long limitHere = JsonTree.count(here.link(), "maxVisits");
    if (limit != LinkSettings.NO_VISIT_LIMIT && (limitHere == 0 || limitHere > limit)) {
      return finding(
          OTHER_STATUS,
          "The link allows more visits in Goto than in the source. Use goto edit %s -max-visits COUNT."
              .formatted(here.text("shortUrl")));
    }
    return target().or(this::expiry).orElse(skipped);
  }

  /** Checks a link whose response shows its target on neither side. */
  Finding ofProtectedLink() {
    if (source.areLeftovers()) {
      return finding(
          Result.UNKNOWN,
          "The source lacks this imported link. Check whether it was deleted in the old service.");
    }
    return target()
        .or(this::expiry)
        .orElse(
            finding(
                SKIPPED,
                "Both sides require a password or a sign-in, so the redirect was not checked."));
  }

  Finding ofOpenLink() {
    return finding(
        OTHER_STATUS,
        "The link is protected in the source, but open to everyone in Goto. Use goto edit %s with -password or -private."
            .formatted(here.text("shortUrl")));
  }

  Finding ofStoppedLink() {
    boolean isFixable = !probe.isSample() && probe.state() != LinkState.SCHEDULED;
    return finding(
        MISSING_THERE,
        "The link is inactive in the source, but %s is active in Goto. Use goto edit %1$s -enabled=false."
            .formatted(here.text("shortUrl")),
        isFixable ? here.replacement(Map.of("enabled", false)) : "");
  }

  /** Skips a path that no link can have, because no change in Goto would remove the difference. */
  Finding ofReservedPath() {
    return finding(SKIPPED, "Goto reserves this path. Redirect it in a reverse proxy.");
  }

  private Optional<Finding> target() {
    String target = probe.link().target();
    return !describesLink() || target.isEmpty() || here.hasTarget(target)
        ? Optional.empty()
        : Optional.of(
            finding(
                OTHER_TARGET,
                "The target is %s in the source, but %s in Goto. Change it with goto edit %s -url URL."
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
    return Optional.of(
        finding(
            here.isActive() ? OTHER_STATUS : MISSING_HERE,
            "The expiry date is %s in the source, but %s in Goto. Change it with goto edit %s -valid-until TIME."
                .formatted(
                    probe.link().settings().validUntil().map(Instant::toString).orElse("not set"),
                    here.validUntil().map(Instant::toString).orElse("not set"),
                    here.text("shortUrl")),
            isShared() ? "" : here.replacement(change)));
  }

  /** Returns the field that gives the link the row's expiry date, if they are known to differ. */
  Map<String, @Nullable Object> expiryChange() {
    Optional<Instant> wanted = probe.link().settings().validUntil();
    return describesLink()
            && source.hasExpiryDates()
            && probe.refusal().isEmpty()
            && !wanted.equals(here.validUntil())
        ? Collections.<String, @Nullable Object>singletonMap("validUntil", wanted.orElse(null))
        : Map.of();
  }

  /** Returns whether the link also answers for other hosts, which a fix would affect. */
  boolean isShared() {
    return source.hasSeveralHosts()
        && !UrlParts.split(here.text("shortUrl")).host().equals(probe.url().host());
  }

  /** Returns whether the row has the current fields of an active link. An alias has only copies. */
  private boolean describesLink() {
    return !source.areOwnLinks() && !probe.isSample() && probe.state() == LinkState.ACTIVE;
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
