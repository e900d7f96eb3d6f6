package gotourl.click;

import static java.util.stream.Collectors.joining;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The full name of a city or region, such as {@code Portland|Maine|US}. An unknown part is empty. A
 * name that leaves out its last parts, such as {@code Portland}, stands for all places that match.
 */
public final class PlaceName {

  private PlaceName() {}

  /** Joins the values of {@link Dimension#placeParts}. Without the first, the place is unknown. */
  public static String of(List<String> parts) {
    return parts.getFirst().isEmpty()
        ? ""
        : parts.stream()
            .map(part -> part.replace("%", "%25").replace("|", "%7C"))
            .collect(joining("|"));
  }

  /** Returns the values of the stored dimensions that a full name selects. */
  public static Map<Dimension, String> parse(Dimension dimension, String name) {
    List<Dimension> parts = dimension.placeParts();
    String[] texts = name.split("\\|", parts.size());
    Map<Dimension, String> values = new EnumMap<>(Dimension.class);
    for (int i = 0; i < texts.length; i++) {
      values.put(parts.get(i), texts[i].replace("%7C", "|").replace("%25", "%"));
    }
    return values;
  }
}
