package gotourl.sequence;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one version of a link contains, apart from its codes.
 *
 * @param maxVisits the visit limit, or 0 if there is none
 * @param variant the target for half of the visitors, or an empty string without an A/B test
 * @param externalId the external ID, or an empty string if there is none
 */
record Content(
    String target,
    String title,
    Set<String> tags,
    boolean isEnabled,
    Trash trash,
    boolean isPrivate,
    int maxVisits,
    String variant,
    boolean isArchived,
    String externalId) {

  static Content to(String target) {
    return new Content(target, "", Set.of(), true, Trash.NO, false, 0, "", false, "");
  }

  /** Reads the content of a link or a version in an API response. */
  static Content of(Json link) {
    List<Json> rules = link.objects("rules");
    return new Content(
        link.text("longUrl"),
        link.text("title"),
        new TreeSet<>(link.texts("tags")),
        link.isTrue("enabled"),
        Trash.of(link.text("state").equals("binned")),
        link.isTrue("private"),
        link.number("maxVisits"),
        rules.isEmpty() ? "" : rules.getFirst().text("longUrl"),
        link.isTrue("archived"),
        link.text("externalId"));
  }

  Content withTarget(String other) {
    return new Content(
        other,
        title,
        tags,
        isEnabled,
        trash,
        isPrivate,
        maxVisits,
        variant,
        isArchived,
        externalId);
  }

  Content withTitle(String other) {
    return new Content(
        target,
        other,
        tags,
        isEnabled,
        trash,
        isPrivate,
        maxVisits,
        variant,
        isArchived,
        externalId);
  }

  Content withTags(Collection<String> others) {
    Set<String> sorted = new TreeSet<>(others);
    return new Content(
        target,
        title,
        sorted,
        isEnabled,
        trash,
        isPrivate,
        maxVisits,
        variant,
        isArchived,
        externalId);
  }

  Content withEnabled(boolean other) {
    return new Content(
        target, title, tags, other, trash, isPrivate, maxVisits, variant, isArchived, externalId);
  }

  Content withTrash(Trash other) {
    return new Content(
        target,
        title,
        tags,
        isEnabled,
        other,
        isPrivate,
        maxVisits,
        variant,
        isArchived,
        externalId);
  }

  Content withPrivate(boolean other) {
    return new Content(
        target, title, tags, isEnabled, trash, other, maxVisits, variant, isArchived, externalId);
  }

  Content withMaxVisits(int other) {
    return new Content(
        target, title, tags, isEnabled, trash, isPrivate, other, variant, isArchived, externalId);
  }

  Content withVariant(String other) {
    return new Content(
        target, title, tags, isEnabled, trash, isPrivate, maxVisits, other, isArchived, externalId);
  }

  Content withArchived(boolean other) {
    return new Content(
        target, title, tags, isEnabled, trash, isPrivate, maxVisits, variant, other, externalId);
  }

  Content withExternalId(String other) {
    return new Content(
        target, title, tags, isEnabled, trash, isPrivate, maxVisits, variant, isArchived, other);
  }

  /**
   * Returns the content that results when this content overwrites {@code current}. A private link
   * stays private, so that restoring old content never makes it public. The link also keeps its
   * external ID.
   */
  Content replacing(Content current) {
    return withPrivate(isPrivate || current.isPrivate).withExternalId(current.externalId);
  }

  /**
   * Returns the content as the API and exports show it. They report whether a link is in the trash,
   * but not whether an undo has put it there.
   */
  Content shown() {
    return withTrash(trash.shown());
  }
}
