package gotourl.cli.output;

import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the owner of a link by name in text output. */
public final class OwnerDisplay {

  private static final String OWNER = "owner";
  private static final String NAME = "ownerName";

  private OwnerDisplay() {}

  /**
   * Returns a link with one field for its owner, such as {@code Ada (user:ID)} or {@code
   * group:sales}. The ID stays visible, because a handover from a deleted user needs it.
   */
  public static Map<String, @Nullable Object> named(Map<String, @Nullable Object> link) {
    Map<String, @Nullable Object> named = new LinkedHashMap<>(link);
    named.remove(NAME);
    String owner = JsonTree.text(link, OWNER);
    if (owner.startsWith("user:")) {
      String name = JsonTree.text(link, NAME);
      named.put(OWNER, (name.isEmpty() ? "deleted user" : name) + " (" + owner + ")");
    }
    return named;
  }
}
