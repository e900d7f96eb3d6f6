package gotourl.transfer.model;

import gotourl.text.Plural;
import gotourl.transfer.model.RowReport.Outcome;
import java.util.function.ToLongFunction;

/**
 * The row counts of an import, one for each {@link Outcome}. Every row other than a click is
 * counted exactly once. A damaged section counts as one refused row, because its actual number of
 * rows is unknown. Domains, tags and credentials are counted only if they are refused.
 *
 * @param conflicts the edited cells of a sheet that were not applied, because of a change in Goto
 */
public record Report(
    long added,
    long same,
    long replaced,
    long renamed,
    long taken,
    long refused,
    ClickReport clicks,
    RedirectCounts redirects,
    AliasReport aliases,
    long conflicts) {

  public Report(long added, long same, long replaced, long renamed, long taken, long refused) {
    this(
        added,
        same,
        replaced,
        renamed,
        taken,
        refused,
        ClickReport.NONE,
        RedirectCounts.NONE,
        AliasReport.NONE,
        0);
  }

  public static final Report NONE = new Report(0, 0, 0, 0, 0, 0);

  public static Report of(ToLongFunction<Outcome> count) {
    return new Report(
        count.applyAsLong(Outcome.NEW),
        count.applyAsLong(Outcome.SAME),
        count.applyAsLong(Outcome.REPLACED),
        count.applyAsLong(Outcome.RENAMED),
        count.applyAsLong(Outcome.TAKEN),
        count.applyAsLong(Outcome.REFUSED));
  }

  public Report with(ClickReport others) {
    return new Report(
        added, same, replaced, renamed, taken, refused, others, redirects, aliases, conflicts);
  }

  public Report with(RedirectCounts others) {
    return new Report(
        added, same, replaced, renamed, taken, refused, clicks, others, aliases, conflicts);
  }

  public Report with(AliasReport others) {
    return new Report(
        added, same, replaced, renamed, taken, refused, clicks, redirects, others, conflicts);
  }

  public Report withConflicts(long count) {
    return new Report(
        added, same, replaced, renamed, taken, refused, clicks, redirects, aliases, count);
  }

  /** Describes the imported links that do not work as before, or returns "" if there are none. */
  public String redirectSummary() {
    if (redirects.equals(RedirectCounts.NONE)) {
      return "";
    }
    String reasons =
        unlessZero(redirects.disabled(), " disabled, ")
            + unlessZero(redirects.expired(), " expired, ")
            + unlessZero(redirects.scheduled(), " not yet valid, ")
            + unlessZero(redirects.usedUp(), " used up, ")
            + unlessZero(redirects.binned(), " in the trash, ");
    return "links that will not redirect: "
        + redirects.inactive()
        + reasons.replaceFirst("(.+), $", " ($1)")
        + "; links that redirect differently than before: "
        + redirects.changed()
        + (refused + taken + renamed == 0
            ? ""
            : "; further rows that are rejected, taken or renamed: " + (refused + taken + renamed));
  }

  /** Returns the total number of rows, including clicks. */
  public long rows() {
    return links() + clicks.rows();
  }

  private long links() {
    return added + same + replaced + renamed + taken + refused;
  }

  /** Formats the counts for a message, omitting the uncommon outcomes if their count is zero. */
  public String summary() {
    return summary(Plural.of(added, "link"));
  }

  /** Formats the counts, with the given text for the number of added links. */
  public String summary(String addedLinks) {
    if (clicks.rows() == 0) {
      return linkSummary(addedLinks);
    }
    return links() == 0 ? clicks.summary() : linkSummary(addedLinks) + "; " + clicks.summary();
  }

  private String linkSummary(String addedLinks) {
    return addedLinks
        + " added, "
        + same
        + " already there, "
        + unlessZero(replaced, " replaced, ")
        + unlessZero(renamed, " under another code, ")
        + unlessZero(taken, " taken, ")
        + refused
        + " rejected"
        + (conflicts == 0 ? "" : ", " + Plural.of(conflicts, "conflict"));
  }

  /** Formats the counts for an import that stopped early. */
  public String soFar() {
    return "so far " + summary() + "; it is safe to run the import again";
  }

  private static String unlessZero(long count, String summary) {
    return count == 0 ? "" : count + summary;
  }

  /** The number of added and of existing rows that are aliases or previous codes of a link. */
  public record AliasReport(long added, long same) {

    public static final AliasReport NONE = new AliasReport(0, 0);
  }

  /**
   * The click counts of an import.
   *
   * @param added clicks that were imported
   * @param same clicks that already existed
   * @param refused clicks that are invalid or whose link does not exist here
   */
  public record ClickReport(long added, long same, long refused) {

    public static final ClickReport NONE = new ClickReport(0, 0, 0);

    public long rows() {
      return added + same + refused;
    }

    /** Formats the counts like {@link Report#summary()}. */
    String summary() {
      return Plural.of(added, "click")
          + " added, "
          + same
          + " already there, "
          + refused
          + " rejected";
    }
  }
}
