package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the imported link that each row of an update applies to. A row that reaches a link only by
 * another spelling or code waits for the end of the source, where the link may have its own row.
 */
final class RowMatcher {

  /** The heap limit for waiting rows, enough for about 10,000. */
  private static final int MAX_WAITING_BYTES = 8 << 20;

  /** A row, and the link that its code {@code by} reaches. */
  private record Match(
      RowPosition place, SourceLink source, Valid row, LinkKey by, CodeHolder to) {}

  private final LinkStore store;
  private final ImportDomains domains;
  private final CodeImport codes;
  private final DeletedRowFilter filter;
  private final ImportPipeline pipeline;
  private final MissingLinks missing;
  private final Map<LinkKey, List<Match>> waiting = new LinkedHashMap<>();
  private int waitingBytes;

  RowMatcher(
      LinkStore store,
      ImportDomains domains,
      CodeImport codes,
      DeletedRowFilter filter,
      ImportPipeline pipeline,
      MissingLinks missing) {
    this.store = store;
    this.domains = domains;
    this.codes = codes;
    this.filter = filter;
    this.pipeline = pipeline;
    this.missing = missing;
    pipeline.addListener(missing);
  }

  void save(RowPosition place, SourceLink source, Valid row) {
    missing.addDomain(row.key().domain());
    Match match = row.linkKey().isPresent() ? null : match(place, source, row);
    // Another spelling of a deleted link's code belongs to a different link.
    if (match != null
        && !match.by.equals(match.to.record().key())
        && filter.trySkip(place, source, row, keys(source, row))) {
      return;
    }
    if (match == null) {
      saveUnmatched(place, source, row);
    } else if (match.to.record().key().equals(row.key())
        && RowIdentity.importedCode(row, match.to.link())
            .filter(keys(source, row)::contains)
            .isPresent()) {
      apply(match);
    } else if (hasRow(match.to.link())) {
      saveUnmatched(place, source, row);
    } else if (waitingBytes < MAX_WAITING_BYTES) {
      waiting.computeIfAbsent(match.to.link().key(), _ -> new ArrayList<>()).add(match);
      waitingBytes += 2 * (row.content().footprint() + match.to.link().content().footprint());
    } else {
      missing.addRow(match.to.link());
      pipeline.refuse(
          place,
          QuotedText.code(source.code())
              + ": too many rows have changed their codes; split the source into smaller files");
    }
  }

  private void saveUnmatched(RowPosition place, SourceLink source, Valid row) {
    if (!filter.trySkip(place, source, row, keys(source, row))) {
      filter.save(place, source, row);
    }
  }

  private boolean hasRow(Link link) {
    pipeline.settle(link.key());
    return missing.hasRow(link);
  }

  private @Nullable Match match(RowPosition place, SourceLink source, Valid row) {
    List<LinkKey> keys = keys(source, row);
    // An export has exact codes and times, and a row for each code of a link.
    boolean isExport =
        row.origin().number() != ImportOrigin.NO_NUMBER
            || (row.origin().changed().isPresent()
                && !row.content().metadata().otherCodes().isEmpty());
    for (LinkKey key : keys) {
      CodeHolder holder = reach(key).filter(it -> !it.givesWayTo(row.content())).orElse(null);
      if (holder == null) {
        continue;
      }
      if (!isExport && comesFrom(holder.link(), row, keys)) {
        return new Match(place, source, row, key, holder);
      }
      if (holder.record().key().equals(row.key())) {
        missing.addRow(holder.link());
        break;
      }
    }
    return null;
  }

  /** An alias alone is no proof, because a new link in the source may have taken its code. */
  private boolean comesFrom(Link link, Valid row, List<LinkKey> keys) {
    return RowIdentity.importedCode(row, link)
        .filter(code ->
            RowIdentity.hasSimilarTime(row, link)
                || keys.stream()
                    .anyMatch(
                        key -> SeparatorRules.areSimilar(store.domains().current(), key, code)))
        .isPresent();
  }

  /** Returns the row's codes, its main one first. Those in other domains are separate links. */
  private List<LinkKey> keys(SourceLink source, Valid row) {
    List<LinkKey> keys = new ArrayList<>(List.of(row.key()));
    source
        .otherNames()
        .forEach(name -> domains.key(name.domain(), name.code()).ifPresent(keys::add));
    row.content().metadata().aliases().forEach(code -> keys.add(row.key().withCode(code)));
    keys.removeIf(key -> key.domain() != row.key().domain());
    return keys;
  }

  /** Finds a whole code as a redirect does, but waits for the index of spellings. */
  private Optional<CodeHolder> reach(LinkKey key) {
    return codes
        .find(key)
        .or(() ->
            SeparatorRules.choose(key, await(store.findSpellings(key)), awaiting(store::find))
                .flatMap(similar -> codes.find(similar.key())));
  }

  /** Records that the source still has the link of a refused row. */
  void refuse(SourceLink source) {
    domains
        .key(source.domain(), source.code())
        .flatMap(this::reach)
        .ifPresent(holder -> missing.addRow(holder.link()));
  }

  /** Saves the waiting rows. In an incomplete source, another spelling may be another link. */
  void finish(boolean isComplete) {
    for (List<Match> rivals : waiting.values()) {
      Match first = rivals.getFirst();
      boolean applies =
          !hasRow(first.to.link())
              && rivals.stream().allMatch(each -> each.row.key().equals(first.row.key()))
              && (isComplete || first.by.equals(first.to.record().key()));
      for (Match match : rivals) {
        if (applies) {
          apply(match);
        } else {
          saveUnmatched(match.place, match.source, match.row);
        }
      }
    }
  }

  /** Saves the row under the code of its link. A main code that is new becomes an alias. */
  private void apply(Match match) {
    missing.addRow(match.to.link());
    SourceLink source = match.source;
    Valid row = RowIdentity.adopt(match.row, match.to.link());
    if (!match.by.equals(row.key())) {
      List<SourceName> names = new ArrayList<>(source.otherNames());
      keys(source, row)
          .forEach(key -> names.add(new SourceName(key.code(), match.source.domain())));
      source = source.withOtherNames(names);
    }
    filter.save(match.place, source, row.at(match.to.record().key()));
  }
}
