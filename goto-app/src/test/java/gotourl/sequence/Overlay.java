package gotourl.sequence;

import gotourl.sequence.Baseline.Field;
import gotourl.sequence.ModelImport.Source;
import java.util.EnumSet;
import java.util.Set;

/**
 * A link with the values that a row states.
 *
 * @param taken the fields whose values come from the row
 */
record Overlay(Content content, Set<Field> taken) {

  static Overlay of(Model model, Source source, ModelLink row, ModelLink link) {
    Content stated = row.content();
    Content own = link.content();
    Set<Field> taken =
        source == Source.ROWS
            ? EnumSet.of(Field.TARGET, Field.TITLE, Field.TAGS)
            : EnumSet.allOf(Field.class);
    if (source == Source.CSV && !stated.variant().isEmpty()) {
      taken.remove(Field.VARIANT);
    }
    // The cell of an enabled link is empty, which enables only a link that its source had disabled.
    if (source == Source.CSV && stated.isEnabled() && !Baseline.wasDisabled(link.baseline)) {
      taken.remove(Field.ENABLED);
    }
    if (!stated.isPrivate()) {
      taken.remove(Field.PRIVATE);
    }
    Content content = own;
    for (Field field : taken) {
      content =
          field == Field.TRASHED ? content.withTrash(stated.trash()) : field.copy(stated, content);
    }
    if (source == Source.CSV && stated.isPrivate() && model.isPrivate(link.url.domain())) {
      content = content.withPrivate(own.isPrivate());
    }
    return new Overlay(content, taken);
  }
}
