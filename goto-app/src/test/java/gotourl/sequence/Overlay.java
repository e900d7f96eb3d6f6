package gotourl.sequence;

import gotourl.sequence.Baseline.Field;
import gotourl.sequence.ModelImport.Source;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A link with the values that a row states.
 *
 * @param taken the fields whose values come from the row
 * @param isCurrent whether the row is from a CSV export of the link's current version
 */
record Overlay(Content content, Set<Field> taken, boolean isCurrent) {

  static Overlay of(Model model, Source source, ModelLink row, ModelLink link) {
    Content stated = row.content();
    Content own = link.content();
    Set<Field> taken =
        source == Source.ROWS
            ? EnumSet.of(Field.TARGET, Field.TITLE, Field.TAGS)
            : EnumSet.allOf(Field.class);
    int age = source == Source.CSV ? model.revisions.compare(row.exportedUrl, link.url) : 1;
    if (source == Source.CSV && !stated.variant().isEmpty()) {
      taken.remove(Field.VARIANT);
    }
    if (!stated.isPrivate() && (source != Source.CSV || (own.isPrivate() && age != 0))) {
      taken.remove(Field.PRIVATE);
    }
    if (age < 0) {
      taken.removeIf(field ->
          List.of(Field.ENABLED, Field.TRASHED, Field.MAX_VISITS, Field.VARIANT).contains(field)
              && field.of(stated).equals(field.of(Content.to("")))
              && !field.of(stated).equals(field.of(own)));
    }
    Content content = own;
    for (Field field : taken) {
      content =
          field == Field.TRASHED ? content.withTrash(stated.trash()) : field.copy(stated, content);
    }
    if (source == Source.CSV && stated.isPrivate() && model.isPrivate(link.url.domain())) {
      content = content.withPrivate(own.isPrivate());
    }
    return new Overlay(content, taken, age == 0);
  }
}
