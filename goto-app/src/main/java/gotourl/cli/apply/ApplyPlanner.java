package gotourl.cli.apply;

import static gotourl.link.field.LinkField.EXTERNAL_ID;

import gotourl.cli.apply.LinkListFile.Entry;
import gotourl.cli.apply.PlanRow.Create;
import gotourl.cli.apply.PlanRow.Release;
import gotourl.cli.apply.PlanRow.Unlisted;
import gotourl.cli.apply.PlanRow.Update;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.console.CommandException;
import gotourl.link.code.LinkKey;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches the entries of a file with the tagged links. The server compares their values. */
final class ApplyPlanner {
  private final TaggedLinks server;
  private final LineErrors errors;
  private final List<WantedLink> file = new ArrayList<>();

  /** The entry that has each code of the file, as its short code or as an alias. */
  private final Map<FullCode, WantedLink> claims = new HashMap<>();

  /** The first code of the file for each spelling, in the domains that ignore separators. */
  private final Map<FullCode, FullCode> spellings = new HashMap<>();

  /** The entries with each external ID. */
  private final Map<String, List<WantedLink>> externalIds = new HashMap<>();

  /** The entry of each link that stays, by the link's current code. */
  private final Map<FullCode, WantedLink> kept = new HashMap<>();

  /** The link of each entry that has one, by the entry's code. */
  private final Map<FullCode, Stored> matches = new HashMap<>();

  private final List<PlanRow> rows = new ArrayList<>();

  private ApplyPlanner(TaggedLinks server, LineErrors errors) {
    this.server = server;
    this.errors = errors;
  }

  /** Returns the rows in the order of the file, followed by the links that it lacks. */
  static List<PlanRow> plan(List<Entry> entries, TaggedLinks server, LineErrors errors)
      throws CommandException {
    ApplyPlanner planner = new ApplyPlanner(server, errors);
    for (Entry entry : entries) {
      WantedLink.of(entry, server, errors).ifPresent(planner::claimCodes);
    }
    planner.file.forEach(wanted -> planner.keep(wanted, planner.match(wanted)));
    planner.file.forEach(planner::plan);
    List.copyOf(planner.rows).forEach(planner::freeExternalId);
    server.all().stream()
        .filter(link -> !planner.kept.containsKey(link.code()))
        .forEach(link -> planner.rows.add(new Unlisted(link)));
    return planner.rows;
  }

  private void claimCodes(WantedLink wanted) {
    for (FullCode code : wanted.codes()) {
      FullCode same = claims.containsKey(code) ? code : otherSpelling(wanted, code);
      WantedLink first = claims.get(same);
      if (first != null) {
        errors.add(
            wanted.place(code),
            "%s is already used on %s%s"
                .formatted(
                    QuotedText.code(code.code()),
                    first.place(same),
                    same.equals(code)
                        ? ""
                        : ", because the domain ignores hyphens and underscores"));
        return;
      }
      claims.put(code, wanted);
    }
    if (!wanted.externalId().isEmpty()) {
      List<WantedLink> others =
          externalIds.computeIfAbsent(wanted.externalId(), _ -> new ArrayList<>(1));
      others.stream()
          .filter(other -> other.domain().equals(wanted.domain()))
          .findFirst()
          .ifPresentOrElse(
              first ->
                  errors.add(
                      wanted.entry().place(EXTERNAL_ID),
                      "externalId %s is already used on %s"
                          .formatted(
                              QuotedText.of(wanted.externalId()),
                              first.entry().place(EXTERNAL_ID))),
              () -> others.add(wanted));
    }
    file.add(wanted);
  }

  /** Returns an earlier code of another entry that the server would confuse with it, or itself. */
  private FullCode otherSpelling(WantedLink wanted, FullCode code) {
    if (!wanted.domain().ignoresSeparators()) {
      return code;
    }
    LinkKey canonical =
        SeparatorRules.canonical(LinkKey.ofStored(wanted.domain().key(), code.code()));
    FullCode first =
        spellings.computeIfAbsent(new FullCode(code.domain(), canonical.code()), _ -> code);
    // Both can be older than the domain's option.
    boolean isAllowed =
        wanted.codes().contains(first) || (server.hasCode(first) && server.hasCode(code));
    return isAllowed ? code : first;
  }

  private void keep(WantedLink wanted, Optional<Stored> link) {
    link.ifPresent(found -> {
      kept.put(found.code(), wanted);
      matches.put(wanted.code(), found);
    });
  }

  private void plan(WantedLink wanted) {
    Optional<Stored> link =
        Optional.ofNullable(matches.get(wanted.code())).or(() -> matchByOtherCode(wanted));
    keep(wanted, link);
    for (FullCode code : wanted.codes()) {
      if (server.link(code).isPresent() && !server.link(code).equals(link)) {
        errors.add(
            wanted.place(code),
            ("%s cannot become an alias of %s, because it is a link of its own; to delete that link"
                    + " permanently, run \"goto rm -release %s\"")
                .formatted(QuotedText.code(code.code()), wanted.code(), code));
      }
      server
          .holder(code)
          .filter(holder -> link.filter(holder::equals).isEmpty())
          .ifPresent(
              holder -> rows.add(new Release(holder, Optional.of(code), wanted.place(code))));
    }
    rows.add(link.<PlanRow>map(found -> new Update(found, wanted)).orElse(new Create(wanted)));
  }

  /**
   * Finds the link with the entry's code. Failing that, the entry renames a link whose code has
   * become its alias, or a link that has left the file and has its external ID.
   */
  private Optional<Stored> match(WantedLink wanted) {
    return server
        .link(wanted.code())
        .or(() ->
            wanted.aliases().stream().flatMap(alias -> server.link(alias).stream()).findFirst())
        .or(() ->
            idHolder(wanted, wanted.code())
                .or(() -> onlyIdHolder(wanted))
                .filter(this::hasLeftFile));
  }

  /**
   * Finds a link that has left the file, and that the entry's code already leads to. Someone may
   * also have renamed the link whose code has become the entry's alias.
   */
  private Optional<Stored> matchByOtherCode(WantedLink wanted) {
    return wanted.codes().stream()
        .flatMap(code ->
            server
                .holder(code)
                .filter(link -> code.equals(wanted.code()) || link.previousCodes().contains(code))
                .stream())
        .filter(this::hasLeftFile)
        .findFirst();
  }

  /** Returns the link that has the entry's external ID in the domain of this code. */
  private Optional<Stored> idHolder(WantedLink wanted, FullCode code) {
    return server.withExternalId(wanted.externalId()).stream()
        .filter(link -> link.code().domain().equals(code.domain()))
        .findFirst();
  }

  /** Finds the ID in any domain, if only one link and one entry have it. */
  private Optional<Stored> onlyIdHolder(WantedLink wanted) {
    List<Stored> links = server.withExternalId(wanted.externalId());
    return links.size() == 1 && externalIds.getOrDefault(wanted.externalId(), List.of()).size() == 1
        ? Optional.of(links.getFirst())
        : Optional.empty();
  }

  private boolean hasLeftFile(Stored link) {
    return !claims.containsKey(link.code()) && !kept.containsKey(link.code());
  }

  private void freeExternalId(PlanRow row) {
    switch (row) {
      case Create(WantedLink wanted) -> freeExternalId(wanted, row.code());
      case Update(_, WantedLink wanted) -> freeExternalId(wanted, row.code());
      default -> {}
    }
  }

  /**
   * Frees the ID in the entry's domain and in the link's current domain, where a link stays if
   * someone has moved it. There, a link whose own entry has the ID keeps it.
   */
  private void freeExternalId(WantedLink wanted, FullCode current) {
    Stream.of(wanted.code(), current)
        .flatMap(code -> idHolder(wanted, code).stream())
        .distinct()
        .filter(holder -> !wanted.equals(kept.get(holder.code())))
        .filter(holder ->
            holder.code().domain().equals(wanted.code().domain()) || givesUpExternalId(holder))
        .forEach(holder ->
            rows.add(new Release(holder, Optional.empty(), wanted.entry().place(EXTERNAL_ID))));
  }

  private boolean givesUpExternalId(Stored link) {
    WantedLink entry = kept.get(link.code());
    return entry == null || !entry.externalId().equals(link.externalId());
  }
}
