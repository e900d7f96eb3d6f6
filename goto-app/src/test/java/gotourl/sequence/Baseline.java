package gotourl.sequence;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The values that a link had in the source of its last import. An update applies the values that
 * have changed in the source since then, and keeps the edits made in Goto, as {@code
 * docs/reference/import-formats.md} describes.
 *
 * @param code the code of the link's row in the source
 * @param createdAt the creation time of that row, if the source states it
 * @param values has no entry for a field whose value is unknown
 */
record Baseline(String code, @Nullable String createdAt, Map<Field, Object> values) {
  private static final Content DEFAULTS = Content.to("");

  /** The fields that an update merges one by one. */
  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  enum Field {
    TARGET(Content::target, Content::withTarget),
    TITLE(Content::title, Content::withTitle),
    TAGS(Content::tags, Content::withTags),
    ENABLED(Content::isEnabled, Content::withEnabled),
    TRASHED(content -> content.trash().shown(), Content::withTrash),
    PRIVATE(Content::isPrivate, Content::withPrivate),
    MAX_VISITS(Content::maxVisits, Content::withMaxVisits),
    VARIANT(Content::variant, Content::withVariant),
    ARCHIVED(Content::isArchived, Content::withArchived);

    private final Function<Content, ?> getter;
    private final BiFunction<Content, Content, Content> copier;

    <T> Field(Function<Content, T> getter, BiFunction<Content, T, Content> setter) {
      this.getter = getter;
      this.copier = (from, to) -> setter.apply(to, getter.apply(from));
    }

    Content copy(Content from, Content to) {
      return copier.apply(from, to);
    }

    Object of(Content content) {
      return getter.apply(content);
    }

    /**
     * Returns whether the source has presumably never had a value for this field. That is not
     * presumed of the fields that can stop a link from redirecting.
     */
    boolean isUnused(Content row) {
      return this != ENABLED && this != MAX_VISITS && of(row).equals(of(DEFAULTS));
    }
  }

  /** The result of an update, for which the link may still have no baseline. */
  record Merge(Content content, @Nullable Baseline baseline) {}

  static Baseline of(ModelLink row) {
    return new Baseline(row.url.code(), row.createdAt, valuesOf(row.content()));
  }

  /** Returns the baseline of a row that was edited in Goto, whose values are no source's. */
  static Baseline unknown(ModelLink row) {
    return new Baseline(row.url.code(), row.createdAt, unknownValues());
  }

  private static Map<Field, Object> unknownValues() {
    Map<Field, Object> values = valuesOf(DEFAULTS);
    values.keySet().removeAll(List.of(Field.TARGET, Field.ENABLED, Field.MAX_VISITS));
    return values;
  }

  static boolean hasValues(@Nullable Baseline baseline) {
    return baseline != null && !baseline.values.equals(unknownValues());
  }

  static boolean wasDisabled(@Nullable Baseline baseline) {
    return baseline != null && Objects.equals(baseline.values.get(Field.ENABLED), false);
  }

  private static Map<Field, Object> valuesOf(Content content) {
    Map<Field, Object> values = new EnumMap<>(Field.class);
    for (Field field : Field.values()) {
      values.put(field, field.of(content));
    }
    return values;
  }

  /** Returns whether a link comes from a row, rather than just has its code. */
  static boolean comesFrom(ModelLink link, ModelLink row) {
    return link.baseline == null
        ? row.createdAt != null && row.createdAt.equals(link.createdAt)
        : link.baseline.code.equals(row.url.code())
            && Objects.equals(link.baseline.createdAt, row.createdAt);
  }

  /** Merges a row into a link. A link that does not come from the row keeps all its values. */
  static Merge merge(ModelLink link, ModelLink row, Overlay overlay, boolean isMatched) {
    Content merged = link.content();
    if (!isMatched && !comesFrom(link, row)) {
      return new Merge(merged, link.baseline);
    }
    Content source = overlay.content();
    Map<Field, Object> base = link.baseline == null ? assumed(link, row) : link.baseline.values;
    Baseline next =
        link.baseline == null
            ? of(row)
            : new Baseline(link.baseline.code, link.baseline.createdAt, valuesOf(row.content()));
    for (Field field : Field.values()) {
      Object old = base.get(field);
      Object ours = field.of(link.content());
      Object theirs = field.of(source);
      if (!overlay.taken().contains(field)) {
        next.values.compute(field, (_, _) -> old);
      }
      if (theirs.equals(ours) || theirs.equals(old)) {
        continue;
      }
      if (ours.equals(old)) {
        merged = field.copy(source, merged);
      } else {
        // Both sides have changed the field. The conflict remains until they agree.
        next.values.compute(field, (_, _) -> old);
      }
    }
    return new Merge(merged, next);
  }

  /**
   * Returns what is known of the source's earlier values for a link without a baseline. A link that
   * was never edited still has them, except that renaming a tag does not count as an edit.
   */
  private static Map<Field, Object> assumed(ModelLink link, ModelLink row) {
    Map<Field, Object> values = valuesOf(link.content());
    for (Field field : Field.values()) {
      if (link.version() > 1 || field == Field.TAGS) {
        values.compute(field, (_, _) -> field.isUnused(row.content()) ? field.of(DEFAULTS) : null);
      }
    }
    return values;
  }
}
