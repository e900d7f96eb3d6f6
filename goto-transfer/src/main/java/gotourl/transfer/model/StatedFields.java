package gotourl.transfer.model;

import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What a row says about a link that already exists. The link keeps every field that the row does
 * not state. The fields are in {@link LinkField#CONTENT}.
 *
 * @param fields the fields that the row states even if it gives them their default. It also states
 *     each field to which it gives another value.
 * @param assumed the fields whose values are only for a new link, such as the defaults of the
 *     source's product
 * @param withheld the fields that have a value which the row does not reveal, each with the reason
 *     for rejecting the row. Their values in the row are placeholders, which must never be saved.
 * @param isUnmarked whether a column that marks inactive links, such as {@code deletedAt}, is
 *     empty. That enables only a link which its source has disabled.
 * @param isWhole whether the row is a whole link in Goto's NDJSON
 * @param namesTotal whether the visit total is called {@code importedVisits}, so that it cannot be
 *     a count of this server's clicks
 * @param version the version of the link that Goto has exported as this row
 * @param changed when that version was saved
 * @param base the values that the row was exported with, if it is merged as a row of a sheet
 */
@RecordBuilder
public record StatedFields(
    Set<LinkField> fields,
    Set<LinkField> assumed,
    Map<LinkField, InvalidRowException> withheld,
    boolean isUnmarked,
    boolean isWhole,
    boolean namesTotal,
    OptionalInt version,
    Optional<Instant> changed,
    ExportedCells cells,
    Optional<ExportedValues> base)
    implements StatedFieldsBuilder.With {

  public static final StatedFields NONE =
      new StatedFields(
          Set.of(),
          Set.of(),
          Map.of(),
          false,
          false,
          false,
          OptionalInt.empty(),
          Optional.empty(),
          ExportedCells.NONE,
          Optional.empty());

  /** The fields that an empty cell does not clear, because that would open the link to visitors. */
  public static final Set<LinkField> NEED_A_VALUE =
      Set.of(LinkField.ENABLED, LinkField.STATE, LinkField.PRIVATE, LinkField.PASSWORD);

  /** A whole link loses its owner or becomes public only if its row names that field. */
  public static final StatedFields WHOLE =
      NONE.withIsWhole(true)
          .withNamesTotal(true)
          .and(LinkField.ALL)
          .without(LinkField.OWNER)
          .without(LinkField.PRIVATE);

  /** States exactly the fields with these names. */
  public static StatedFields only(List<String> names) {
    EnumSet<LinkField> named = EnumSet.allOf(LinkField.class);
    named.removeIf(field -> !names.contains(field.label()));
    return NONE.with().fields(named).assumed(EnumSet.complementOf(named)).build();
  }

  public StatedFields and(Collection<LinkField> more) {
    Set<LinkField> all = EnumSet.noneOf(LinkField.class);
    all.addAll(fields);
    all.addAll(more);
    return withFields(all);
  }

  public StatedFields without(LinkField field) {
    Set<LinkField> rest = and(List.of()).fields;
    rest.remove(field);
    return withFields(rest);
  }

  /** Returns whether a row with this content states the field. */
  public boolean states(LinkField field, LinkContent row) {
    return !assumed.contains(field)
        && !withheld.containsKey(field)
        && (fields.contains(field) || !field.hasDefault(row));
  }

  /** Returns the reason for rejecting the row, unless the link has all withheld values. */
  public Optional<InvalidRowException> lackedBy(LinkContent link) {
    for (Map.Entry<LinkField, InvalidRowException> each : withheld.entrySet()) {
      if (!hasWithheld(link, each.getKey())) {
        return Optional.of(each.getValue());
      }
    }
    return Optional.empty();
  }

  /** A date is withheld if its cell is ambiguous, and one reading of it must be the link's. */
  private boolean hasWithheld(LinkContent link, LinkField field) {
    return (field == LinkField.PASSWORD || field == LinkField.RULES)
        ? !field.hasDefault(link)
        : cells.showsValueOf(field, link);
  }
}
