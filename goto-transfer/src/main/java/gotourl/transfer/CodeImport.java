package gotourl.transfer;

import gotourl.link.DomainMoveRules;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.LinkWriter;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Keeps the rows of a link together. Goto's NDJSON has one row for a link, which lists its aliases
 * and previous codes, and one <i>code row</i> for each of those. The link's row decides which link
 * is written and which codes it gets. A code row follows that decision, and waits for it if it
 * comes first. Rows without other codes pass through without a lookup.
 */
final class CodeImport implements AutoCloseable {

  interface Saver {
    void save(LinkRow row);

    /** See {@link ImportPipeline#reserve}. */
    Runnable reserve(LinkRow row);
  }

  /**
   * A waiting code row that is already saved, because records keep their order and their imported
   * numbers only if they are saved in source order. It does not redirect until a link lists it.
   */
  private record Reservation(LinkRow row, Runnable report) {}

  /**
   * What has become of the row of a link.
   *
   * @param to the link's key here
   * @param decision {@link #CREATED}, {@link #EXISTING}, {@link #TAKEN}, or {@link #NO_ROW}
   */
  record Placement(LinkKey to, String decision) {}

  /** The heap limit for waiting rows, enough for about 10,000. */
  private static final int MAX_WAITING_BYTES = 8 << 20;

  /** The limit on {@link #relocated}, which then takes 2 to 8 MB, depending on the codes. */
  private static final int MAX_RELOCATED = 1 << 14;

  private static final String CREATED = "created";
  private static final String EXISTING = "existing";
  private static final String TAKEN = "taken";
  private static final String NO_ROW = "no row";

  private final LinkStore store;
  private final ConflictResolver conflicts;
  private final ImportPipeline pipeline;
  private final Saver saver;

  /** The decision for each link's row that lists other codes, by its key in the source. */
  private final SeenCodes decisions = new SeenCodes();

  /** The codes that this import adds to a link, each with the key of that link. */
  private final SeenCodes added = new SeenCodes();

  /** The links that have another key here than in the source. */
  private final Map<LinkKey, LinkKey> relocated = new HashMap<>();

  /** The code rows whose link's row has not been read yet, by the key of that link. */
  private final Map<LinkKey, List<LinkRow>> waiting = new LinkedHashMap<>();

  private final Map<LinkKey, Reservation> reservations = new HashMap<>();

  /**
   * The replacing rows that turned out to name an alias or previous code, under the key of its
   * link. They come last, so that a row with the link's current code wins.
   */
  private final Queue<LinkRow> returned = new ArrayDeque<>();

  private int waitingBytes;

  CodeImport(LinkStore store, ConflictResolver conflicts, ImportPipeline pipeline, Saver saver) {
    this.store = store;
    this.conflicts = conflicts;
    this.pipeline = pipeline;
    this.saver = saver;
    pipeline.returnRowsTo(row -> {
      returned.add(row);
      waitingBytes += row.footprint();
    });
  }

  void save(LinkRow row) {
    Optional<LinkKey> link = row.link().linkKey();
    if (link.isPresent() && !decisions.contains(link.get())) {
      await(row, link.get());
    } else if (link.isPresent()) {
      saveCode(row);
    } else if (row.link().content().metadata().otherCodes().isEmpty()) {
      release(row.key());
      saver.save(row);
    } else {
      saveLink(row);
    }
    if (waitingBytes > MAX_WAITING_BYTES) {
      saveReturned();
    }
  }

  private void await(LinkRow row, LinkKey link) {
    if (waitingBytes >= MAX_WAITING_BYTES) {
      // A file with this many is an export, so the link's row can be expected.
      if (row.link().hasTarget() && find(link).isEmpty()) {
        saver.save(row);
      } else {
        saveCode(row);
      }
      return;
    }
    waiting.computeIfAbsent(link, _ -> new ArrayList<>()).add(row);
    waitingBytes += row.footprint();
    if (row.link().hasTarget()
        && find(row.key()).isEmpty()
        && find(link).isEmpty()
        && conflicts.holder(row.key(), row.link()).isEmpty()) {
      reservations.put(row.key(), new Reservation(row, saver.reserve(row)));
    }
  }

  /** Saves the row of a link that lists other codes, and then the code rows that wait for it. */
  Placement saveLink(LinkRow row) {
    release(row.key());
    pipeline.settle(row.key());
    ConflictResolver.Destination destination = conflicts.destination(row.link());
    LinkKey to = destination.key();
    boolean isLost = !to.equals(row.key()) && relocated.size() == MAX_RELOCATED;
    boolean isTaken = destination.isTaken() || (isLost && destination.existing().isEmpty());
    if (!isTaken && !isLost && !to.equals(row.key()) && !decisions.contains(row.key())) {
      relocated.put(row.key(), to);
    }
    Valid link = conflicts.replaces() ? row.link().at(to) : row.link();
    boolean getsCodes = destination.isWritten() && !isLost;
    link = link.withOtherCodes(getsCodes ? addCodes(row, destination) : List.of(), row.link());
    if (!trySave(row.with(link))) {
      return new Placement(to, NO_ROW);
    }
    String decision = isTaken ? TAKEN : destination.existing().isPresent() ? EXISTING : CREATED;
    var _ = decisions.add(row.key(), decision);
    takeWaiting(row.key()).forEach(this::saveCode);
    return new Placement(isTaken || isLost ? row.key() : to, decision);
  }

  /** Returns the placement of the first row that has this key in the source. */
  Placement placementOf(LinkKey source) {
    String decision =
        Stream.of(CREATED, EXISTING, TAKEN)
            .filter(each -> decisions.has(source, each))
            .findAny()
            .orElse(NO_ROW);
    return new Placement(relocated.getOrDefault(source, source), decision);
  }

  /** Returns the codes of the row that its link can get, and makes room for them. */
  private List<LinkKey> addCodes(LinkRow row, ConflictResolver.Destination destination) {
    LinkKey to = destination.key();
    List<LinkKey> own = destination.existing().map(Link::otherKeys).orElse(List.of());
    List<LinkKey> codes = new ArrayList<>();
    for (String code : row.link().content().metadata().otherCodes()) {
      LinkKey key = row.key().resolve(code);
      if (!key.equals(to)
          && !own.contains(key)
          && own.size() + codes.size() < LinkMetadata.MAX_PREVIOUS_CODES
          && (key.domain() == to.domain() || !DomainMoveRules.isTooLong(key.code()))
          && !added.contains(key)
          && (reservations.containsKey(key) || tryClaim(key, to, row.link()))) {
        codes.add(key);
        var _ = added.add(key, name(to));
      }
    }
    return codes;
  }

  private boolean tryClaim(LinkKey key, LinkKey link, Valid row) {
    Optional<CodeHolder> holder = find(key);
    if (holder.isPresent() && !holder.get().givesWayTo(row.content())) {
      return holder.get().belongsTo(link);
    }
    if (conflicts.hasEarlierRow(key)) {
      return false;
    }
    holder.ifPresent(this::delete); // Until it is deleted, it hides the other spellings.
    return !conflicts.hasOtherSpelling(key, row, link);
  }

  /** Saves the row of a link, unless its settings do not suit the code that the link has here. */
  private boolean trySave(LinkRow row) {
    boolean isValid = !row.link().content().settings().isTooDeepForPaths(row.key().code());
    if (isValid) {
      saver.save(row);
    } else {
      reject(row, Outcome.REFUSED, "the link's current code has too many segments to take paths");
    }
    return isValid;
  }

  private void saveCode(LinkRow row) {
    saveCode(row, placementOf(row.link().linkKey().orElseThrow()));
  }

  void saveCode(LinkRow row, Placement placed) {
    LinkKey key = row.key();
    LinkKey source = row.link().linkKey().orElseThrow();
    LinkKey to = placed.to;
    boolean isAdded = added.has(key, name(to));
    Reservation reserved = reservations.get(key);
    if (isAdded && to.equals(source) && reserved != null && reserved.row.equals(row)) {
      reservations.remove(key);
      reserved.report.run();
      return;
    }
    release(key);
    String named = QuotedText.of(source.code());
    if (placed.decision.equals(TAKEN)) {
      reject(row, Outcome.TAKEN, "its link " + named + " was not imported");
    } else if (isAdded && placed.decision.equals(CREATED) && row.link().hasTarget()) {
      saver.save(row.with(row.link().asCodeOf(to, row.link().content())));
    } else if (!isCodeOf(key, placed)) {
      boolean hasLink = !placed.decision.equals(NO_ROW) || find(to).isPresent();
      reject(
          row,
          hasLink ? Outcome.TAKEN : Outcome.REFUSED,
          hasLink
              ? "it is in use, or the existing link " + named + " does not have this code"
              : "its link " + named + " is missing or was rejected");
    } else {
      Optional<Link> link = find(to).map(CodeHolder::link);
      if (hasEarlierRow(key)
          || (!isAdded && link.filter(it -> it.key().equals(key) || isUndone(it)).isPresent())) {
        pipeline.add(row.place(), row.code(), Done.SAME, row.link().details());
      } else {
        LinkKey current = isAdded ? to : link.map(Link::key).orElse(to);
        LinkContent content = link.map(Link::content).orElse(row.link().content());
        saver.save(row.with(row.link().asCodeOf(current, content)));
      }
    }
  }

  private static boolean isUndone(Link link) {
    return link.settings().isUndone();
  }

  /** Returns whether a code belongs, or will belong, to the link of a row. */
  boolean isCodeOf(LinkKey key, Placement placed) {
    if (placed.decision.equals(TAKEN)) {
      return false;
    }
    if (added.has(key, name(placed.to)) || (key.equals(placed.to) && hasEarlierRow(key))) {
      return true;
    }
    return !placed.decision.equals(CREATED)
        && find(placed.to)
            .filter(holder -> !holder.isDetached())
            .map(CodeHolder::link)
            .filter(link -> link.key().equals(key) || link.otherKeys().contains(key))
            .isPresent();
  }

  /**
   * Removes a code that this import has added to a link, if a later row has made it a link of its
   * own. Returns whether that is the case.
   */
  boolean tryGiveUp(LinkKey key, LinkKey source) {
    LinkKey to = relocated.getOrDefault(source, source);
    if (!added.has(key, name(to))
        || !find(key).map(holder -> !holder.belongsTo(to)).orElseGet(() -> hasEarlierRow(key))) {
      return false;
    }
    Link link =
        find(to)
            .orElseThrow(
                () -> pipeline.stopped(QuotedText.code(to.code()) + " was deleted meanwhile"))
            .link();
    pipeline.amend(() -> new LinkWriter(store, store).unlist(link, key));
    return true;
  }

  static String name(LinkKey key) {
    return key.domain() + "/" + key.code();
  }

  private void reject(LinkRow row, Outcome outcome, String reason) {
    Done done = new Done(outcome, QuotedText.code(row.code()) + ": " + reason, Diagnostic.NONE);
    pipeline.add(
        row.place(), row.code(), done, outcome == Outcome.REFUSED ? null : row.link().details());
  }

  /** Deletes the reservation of this code, if there is one. */
  private void release(LinkKey key) {
    if (!reservations.isEmpty() && reservations.remove(key) != null) {
      find(key).ifPresent(this::delete);
    }
  }

  private void delete(CodeHolder holder) {
    Link record = holder.record();
    if (pipeline.retrying(() -> new LinkWriter(store, store).remove(record, record.version()))
        instanceof Unsaved unsaved) {
      throw pipeline.stopped(unsaved.message());
    }
  }

  private List<LinkRow> takeWaiting(LinkKey link) {
    List<LinkRow> rows = Objects.requireNonNullElse(waiting.remove(link), List.of());
    rows.forEach(row -> waitingBytes -= row.footprint());
    return rows;
  }

  private void saveReturned() {
    for (LinkRow row = returned.poll(); row != null; row = returned.poll()) {
      waitingBytes -= row.footprint();
      var _ = trySave(row);
    }
  }

  /**
   * Saves the rows that still wait. A code row without its link's row applies to the existing link,
   * but only if no row was refused, because an unreadable row may have been that link's.
   *
   * @param isTruncated whether the source ended early. Reservations with an imported number then
   *     stay, so that importing the whole source gives the same result as without the interruption.
   */
  void finish(boolean isTruncated) {
    pipeline.settleAll();
    while (!returned.isEmpty()) {
      saveReturned();
      pipeline.settleAll();
    }
    boolean isComplete = pipeline.report().refused() == 0;
    for (LinkKey link : List.copyOf(waiting.keySet())) {
      for (LinkRow row : takeWaiting(link)) {
        Reservation reserved = reservations.get(row.key());
        if (isTruncated
            && reserved != null
            && row.link().origin().number() != ImportOrigin.NO_NUMBER) {
          reserved.report.run();
        } else if (isComplete) {
          saveCode(row);
        } else {
          release(row.key());
          String named = QuotedText.of(link.code());
          reject(row, Outcome.REFUSED, "its link " + named + " is missing or was rejected");
        }
      }
    }
  }

  /** See {@link ConflictResolver#hasEarlierRow}. */
  boolean hasEarlierRow(LinkKey key) {
    return conflicts.hasEarlierRow(key);
  }

  /** Finds the holder of a code, including one that an earlier row is still saving. */
  Optional<CodeHolder> find(LinkKey key) {
    pipeline.settle(key);
    return conflicts.find(key);
  }

  @Override
  public void close() {
    decisions.close();
    added.close();
  }
}
