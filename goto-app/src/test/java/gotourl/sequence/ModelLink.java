package gotourl.sequence;

import gotourl.link.LinkMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The expected state of a link, including all its codes. The history and the counts belong to the
 * link, so they are kept when its codes change.
 */
final class ModelLink {
  /** An alias or a previous code. It can be disabled or moved to the trash on its own. */
  record OtherCode(boolean isAlias, boolean isEnabled, Trash trash) {
    static final OtherCode ALIAS = new OtherCode(true, true, Trash.NO);

    static OtherCode previous(boolean isEnabled) {
      return new OtherCode(false, isEnabled, Trash.NO);
    }

    OtherCode asPrevious() {
      return new OtherCode(false, isEnabled, trash);
    }

    OtherCode withEnabled(boolean other) {
      return new OtherCode(isAlias, other, trash);
    }

    OtherCode withTrash(Trash other) {
      return new OtherCode(isAlias, isEnabled, other);
    }

    OtherCode withStateOf(OtherCode other) {
      return new OtherCode(isAlias, other.isEnabled, trash.with(other.trash.isTrashed()));
    }

    boolean redirects() {
      return isEnabled && !trash.isTrashed();
    }
  }

  /** Identifies the link in jobs and shares. It never changes. */
  final int id;

  /**
   * The ID of the original link if an import has recreated this link from an export. Otherwise it
   * equals {@code id}.
   */
  int origin;

  Url url;

  /** The URL that the link was created with, or null if that code has been deleted. */
  @Nullable Url firstUrl;

  final Map<Url, OtherCode> otherCodes = new LinkedHashMap<>();

  /**
   * The number of times that each alias or previous code has been saved. Undoing a job skips the
   * codes that have been saved again since that job.
   */
  final Map<Url, Integer> codeVersions = new HashMap<>();

  /** The content of each version, oldest first. */
  final List<Content> history = new ArrayList<>();

  /** Is null unless an import has recorded the values of the link's source. */
  @Nullable Baseline baseline;

  /** How often an import has taken the link out of the trash, and so reported it as new. */
  int reuses;

  int clicks;
  int visitsCounted;

  // The server chooses the following values. The checks record them when they first see them, and
  // from then on they must not change.

  @Nullable String createdAt;

  /** The version numbers, by index in {@link #history}. */
  final Map<Integer, Integer> versionNumbers = new HashMap<>();

  /** Whether each visitor gets the variant of an A/B test. */
  final Map<Integer, Boolean> sides = new HashMap<>();

  ModelLink(int id, Url url, Content content) {
    this.id = id;
    this.origin = id;
    this.url = url;
    this.firstUrl = url;
    history.add(content);
  }

  ModelLink copy() {
    ModelLink copy = new ModelLink(id, url, content());
    copy.otherCodes.putAll(otherCodes);
    copy.history.addAll(0, history.subList(0, latest()));
    copy.codeVersions.putAll(codeVersions);
    copy.baseline = baseline;
    copy.reuses = reuses;
    copy.clicks = clicks;
    copy.visitsCounted = visitsCounted;
    copy.origin = origin;
    copy.firstUrl = firstUrl;
    copy.createdAt = createdAt;
    copy.versionNumbers.putAll(versionNumbers);
    copy.sides.putAll(sides);
    return copy;
  }

  /** Returns the link's row in a CSV export, which lists only the codes that redirect. */
  ModelLink inCsv(boolean isPrivate) {
    ModelLink row = copy();
    row.history.set(latest(), content().withPrivate(isPrivate));
    row.otherCodes.values().removeIf(code -> !code.redirects());
    return row;
  }

  Content content() {
    return history.getLast();
  }

  /** Returns the index of the current version in {@link #history}. */
  int latest() {
    return history.size() - 1;
  }

  /** Returns the number of the current version, which is a guess until the checks have seen it. */
  int version() {
    return versionNumbers.getOrDefault(latest(), history.size());
  }

  /** Returns all codes, starting with the current one. */
  Stream<Url> urls() {
    return Stream.concat(Stream.of(url), otherCodes.keySet().stream());
  }

  boolean has(Url code) {
    return url.equals(code) || otherCodes.containsKey(code);
  }

  /**
   * Returns whether a code leads to this link. That is true of the current code, and of any alias
   * or previous code that is neither disabled nor in the trash.
   */
  boolean isReachedBy(Url code) {
    OtherCode other = otherCodes.get(code);
    return other == null ? url.equals(code) : other.redirects();
  }

  List<Url> aliases() {
    return otherCodes.entrySet().stream()
        .filter(entry -> entry.getValue().isAlias())
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean isTrashed() {
    return content().trash().isTrashed();
  }

  /** Returns whether a code is in the trash, either by itself or because the whole link is. */
  boolean isTrashed(Url code) {
    return trashStates(code).anyMatch(Trash::isTrashed);
  }

  boolean isUndone(Url code) {
    return trashStates(code).anyMatch(Trash.UNDONE::equals);
  }

  /** Returns whether a user has disabled or trashed this alias or previous code by itself. */
  boolean isClosed(Url code) {
    OtherCode other = otherCodes.get(code);
    return other != null && !other.redirects() && other.trash() != Trash.UNDONE;
  }

  private Stream<Trash> trashStates(Url code) {
    return Stream.concat(
        Stream.of(content().trash()),
        Stream.ofNullable(otherCodes.get(code)).map(OtherCode::trash));
  }

  boolean hasRoomForCode() {
    return otherCodes.size() < LinkMetadata.MAX_PREVIOUS_CODES;
  }

  boolean isUsedUp() {
    return content().maxVisits() > 0 && visitsCounted >= content().maxVisits();
  }

  /** Saves a new version, unless the content is unchanged. */
  void save(Content content) {
    if (!content.equals(content())) {
      addVersion(content);
    }
  }

  void addVersion(Content content) {
    if (!content.tags().equals(content().tags())
        || content.isArchived() != content().isArchived()) {
      // The server stores a copy of these with each alias and previous code, so changing them
      // also saves those codes again.
      saveCodesAgain();
    }
    history.add(content);
  }

  void saveCode(Url code, OtherCode state) {
    if (!state.equals(otherCodes.put(code, state))) {
      codeVersions.merge(code, 1, Integer::sum);
    }
  }

  void saveCodesAgain() {
    otherCodes.keySet().forEach(code -> codeVersions.merge(code, 1, Integer::sum));
  }

  /**
   * Saves a new version with unchanged content. The server does this when a link's list of codes
   * changes.
   */
  void saveAgain() {
    history.add(content());
  }

  @Override
  public String toString() {
    return url.toString();
  }
}
