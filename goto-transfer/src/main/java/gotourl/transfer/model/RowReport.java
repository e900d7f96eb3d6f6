package gotourl.transfer.model;

import gotourl.link.LinkState;
import gotourl.memory.Footprint;
import gotourl.transfer.model.Row.RowPosition;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The outcome of an imported row. The message is created lazily. */
public final class RowReport {

  private final RowPosition position;
  private final String code;
  private final Outcome outcome;
  private final Supplier<String> message;
  private final Diagnostic diagnostic;
  private final @Nullable RowLink link;

  public RowReport(RowPosition position, String code, Outcome outcome, Supplier<String> message) {
    this(position, code, outcome, message, Diagnostic.NONE, null);
  }

  public RowReport(
      RowPosition position,
      String code,
      Outcome outcome,
      Supplier<String> message,
      Diagnostic diagnostic,
      @Nullable RowLink link) {
    this.position = position;
    this.code = code;
    this.outcome = outcome;
    this.message = message;
    this.diagnostic = diagnostic;
    this.link = link;
  }

  /** The row's position in its source, such as {@code line 7}. */
  public String position() {
    return position.toString();
  }

  /** The code in the source; empty if there is none or the row is not a link. */
  public String code() {
    return code;
  }

  public Outcome outcome() {
    return outcome;
  }

  public String message() {
    return message.get();
  }

  public Diagnostic diagnostic() {
    return diagnostic;
  }

  /** Returns the link in the row, or null if the row is not a valid link. */
  public @Nullable RowLink link() {
    return link;
  }

  @Override
  public String toString() {
    return position + ": " + message.get();
  }

  /** The outcome of a row. The names appear in reports and files, so they must never change. */
  public enum Outcome {
    NEW("new"),
    /** The link already exists with the same target. */
    SAME("same"),
    /** The link existed, and the row has changed it. */
    REPLACED("replaced"),
    /** The code was in use with another target, so the link was created under another code. */
    RENAMED("renamed"),
    /** The code is in use with another target; the existing link was kept. */
    TAKEN("taken"),
    /** The row is not a valid link for this server. */
    REFUSED("refused"),
    /** A {@link Row.Warning} rather than the outcome of a row. */
    WARNING("warning");

    private final String word;

    Outcome(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }

    /** Returns whether the user may need to act, because the row was not imported completely. */
    public boolean needsAttention() {
      return this == TAKEN || this == REFUSED || this == WARNING;
    }
  }

  /**
   * The details of a valid row that a preview of an import shows.
   *
   * @param domain the name of the domain that the link is imported into
   * @param sourceDomain the host of the link's short URL in the source; empty if it is unknown
   * @param visits the number of clicks that the source has counted
   * @param isChanged whether the link redirects some requests differently than the source did
   * @param movedTo for an alias or a previous code, the code of its link; otherwise empty
   */
  public record RowLink(
      String domain,
      String sourceDomain,
      String target,
      String title,
      List<String> tags,
      long visits,
      LinkState state,
      boolean isChanged,
      String movedTo) {

    public RowLink {
      sourceDomain = QuotedText.shortened(sourceDomain);
    }

    public RowLink asAliasOf(String code) {
      return new RowLink(domain, sourceDomain, target, title, tags, 0, state, isChanged, code);
    }

    public RowLink asChanged() {
      return new RowLink(domain, sourceDomain, target, title, tags, visits, state, true, movedTo);
    }

    public int footprint() {
      return Footprint.of(sourceDomain)
          + Footprint.of(target)
          + Footprint.of(title)
          + Footprint.of(movedTo)
          + Footprint.of(tags);
    }
  }
}
