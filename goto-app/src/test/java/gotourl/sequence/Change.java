package gotourl.sequence;

import gotourl.json.JsonTree;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A change to one field of a link. {@code field} and {@code value} are sent to the API, and {@code
 * effect} makes the same change in the model.
 */
record Change(String field, @Nullable Object value, UnaryOperator<Content> effect) {
  static Change target(String url) {
    return new Change("longUrl", url, content -> content.withTarget(url));
  }

  static Change title(String title) {
    return new Change("title", title, content -> content.withTitle(title));
  }

  static Change tags(List<String> tags) {
    return new Change("tags", tags, content -> content.withTags(tags));
  }

  static Change enabled(boolean isEnabled) {
    return new Change("enabled", isEnabled, content -> content.withEnabled(isEnabled));
  }

  static Change privacy(boolean isPrivate) {
    return new Change("private", isPrivate, content -> content.withPrivate(isPrivate));
  }

  static Change archived(boolean isArchived) {
    return new Change("archived", isArchived, content -> content.withArchived(isArchived));
  }

  /** Sets the visit limit, or removes it if {@code visits} is 0. */
  static Change maxVisits(int visits) {
    return new Change(
        "maxVisits", visits == 0 ? null : visits, content -> content.withMaxVisits(visits));
  }

  /** Sets the external ID, or clears it if {@code id} is empty. */
  static Change externalId(String id) {
    return new Change(
        "externalId", id.isEmpty() ? null : id, content -> content.withExternalId(id));
  }

  /** Starts an A/B test, or ends it if {@code url} is empty. */
  static Change variant(String url) {
    Json half = Json.of("type", "share").with("value", "50");
    Json rule = Json.of("longUrl", url).with("conditions", List.of(half.members()));
    List<?> rules = url.isEmpty() ? List.of() : List.of(rule.members());
    return new Change("rules", rules, content -> content.withVariant(url));
  }

  @Override
  public String toString() {
    return field + "=" + JsonTree.write(value);
  }
}
