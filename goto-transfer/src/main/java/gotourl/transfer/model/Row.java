package gotourl.transfer.model;

import gotourl.access.PackedUser;
import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.audit.AuditEvent;
import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.memory.Footprint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

public sealed interface Row {

  RowPosition position();

  default int footprint() {
    int content =
        switch (this) {
          case Read row -> row.link.footprint();
          // The parsed tree takes several times as much memory as its text.
          case OfAuditEvent row -> 8 * row.event.text().length();
          case OfClick(RowPosition _, SourceClick click) ->
              Footprint.of(List.of(click.domain(), click.code(), click.click().referrerPage()));
          case OfDomain(RowPosition _, SourceDomain domain) ->
              Footprint.of(
                  Stream.concat(Stream.of(domain.name()), domain.options().values().stream())
                      .map(String::valueOf)
                      .toList());
          case OfDocument row -> Footprint.of(List.of(row.name, row.body));
          case OfTag row -> Footprint.of(row.name);
          case Unreadable row ->
              Footprint.of(row.reason)
                  + row.diagnostic.footprint()
                  + row.link.map(SourceLink::footprint).orElse(0);
          case UnreadableClick row -> Footprint.of(row.reason);
          case Warning row -> Footprint.of(row.message) + row.diagnostic.footprint();
          case OfUser _ -> PackedUser.MAX_BYTES;
          // These rows were validated while parsing, so they are always small.
          case Changed _, OfStore _, OfEnd _, OfGenerator _, OfCredential _, OfAuthor _ -> 0;
        };
    return 4 * Footprint.OBJECT + content;
  }

  /** Marks the next link as one that redirects differently. One warning covers all such links. */
  record Changed(RowPosition position) implements Row {}

  /** A link that has not been validated yet. */
  record Read(RowPosition position, SourceLink link) implements Row {

    /** Creates a row from only a code and a target. Either may be empty if the source lacks it. */
    public Read(RowPosition position, String code, String target) {
      this(position, SourceLink.of(code, target));
    }
  }

  /**
   * A click. It can appear before or after its link, but a {@linkplain SourceClick#isPastVisit past
   * visit} always appears before its link.
   */
  record OfClick(RowPosition position, SourceClick click) implements Row {}

  record UnreadableClick(RowPosition position, String reason) implements Row {}

  /** A domain. Its links follow later in the source. */
  record OfDomain(RowPosition position, SourceDomain domain) implements Row {}

  /** A share or a UTM template, which has not been validated yet. */
  record OfDocument(RowPosition position, String name, String body) implements Row {}

  /** A tag definition. The tag need not be used by any link. */
  record OfTag(RowPosition position, String name) implements Row {}

  /**
   * The first row of an export, which describes the exported store.
   *
   * @param foldsCase whether codes are case-insensitive
   */
  record OfStore(RowPosition position, boolean foldsCase) implements Row {}

  /**
   * Marks the end of the links.
   *
   * @param nextNumber the store's next link number, which is higher than any it has used
   */
  record OfEnd(RowPosition position, long nextNumber) implements Row {}

  /**
   * The state of the store's code generator.
   *
   * @param nextSecret the next credential number
   */
  record OfGenerator(RowPosition position, Generator generator, int nextSecret) implements Row {}

  record OfCredential(RowPosition position, StoredCredential credential) implements Row {}

  record OfUser(RowPosition position, User user) implements Row {}

  record OfAuditEvent(RowPosition position, AuditEvent event) implements Row {}

  /** Identifies the user who is the author of later links, without importing that user. */
  record OfAuthor(RowPosition position, int number, Instant created) implements Row {}

  /**
   * A row that is not a link, or a link that cannot be imported unchanged. The reason is shown in
   * the import report.
   *
   * @param link the link as far as it is known, with a placeholder for each restriction that could
   *     not be read. It must never be saved.
   */
  record Unreadable(
      RowPosition position, String reason, Diagnostic diagnostic, Optional<SourceLink> link)
      implements Row {

    public Unreadable(RowPosition position, String reason, Diagnostic diagnostic) {
      this(position, reason, diagnostic, Optional.empty());
    }

    public Unreadable(RowPosition position, String reason) {
      this(position, reason, Diagnostic.NONE);
    }

    public Unreadable about(SourceLink known) {
      return new Unreadable(
          position, reason, diagnostic, Optional.of(known).filter(each -> !each.code().isEmpty()));
    }
  }

  /**
   * A warning about the source, for example that part of a link was skipped. It does not count as a
   * row.
   */
  record Warning(RowPosition position, String message, Diagnostic diagnostic) implements Row {

    public Warning(RowPosition position, String message) {
      this(position, message, Diagnostic.NONE);
    }

    /** Returns whether the next link forwards paths differently from the source, on purpose. */
    public boolean changesPaths() {
      return diagnostic.code() == Diagnostic.Code.PATH_BEFORE_QUERY
          || diagnostic.code() == Diagnostic.Code.SLASHES_KEPT;
    }

    /** Returns the warning for a file that was understood, but has nothing to import. */
    public static Warning noLinks(RowPosition position, String message) {
      return new Warning(position, message, Diagnostic.Code.NO_LINKS.of());
    }
  }

  /** Position of a row in its source, for messages. */
  public record RowPosition(Unit unit, long number) {

    public enum Unit {
      /** A byte offset, starting at 0. */
      BYTE("byte"),
      /** A line number, starting at 1. */
      LINE("line"),
      /** The link's position in a source without lines or byte offsets, starting at 1. */
      LINK("link"),
      /** The position in the source's list of domains, starting at 1. */
      DOMAIN("domain");

      private final String word;

      Unit(String word) {
        this.word = word;
      }
    }

    @Override
    public String toString() {
      return unit.word + " " + number;
    }
  }

  /**
   * A click that identifies its link by domain and code, because link numbers differ between
   * servers.
   *
   * @param domain empty for the default domain
   * @param code empty if the visit matched no link
   * @param orphan the kind of visit, if it matched no link
   * @param click the remaining data; its link number is ignored
   * @param isPastVisit whether the link's visit total in the source includes this click
   */
  record SourceClick(
      String domain, String code, Optional<Orphan> orphan, Click click, boolean isPastVisit) {}
}
