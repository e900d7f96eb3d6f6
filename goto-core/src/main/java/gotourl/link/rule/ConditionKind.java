package gotourl.link.rule;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

enum ConditionKind {
  DEVICE("device"),
  BROWSER("browser"),
  LANGUAGE("language"),
  PREFERRED_LANGUAGE("preferredLanguage"),
  COUNTRY("country"),
  ADDRESS("address"),
  QUERY("query"),
  DATE("date"),
  SHARE("share"),
  TIME("time"),
  CITY("city"),
  REGION("region"),
  MAIN_LANGUAGE("mainLanguage"),
  FIRST_LANGUAGE("firstLanguage");

  private final String label;

  ConditionKind(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }

  static @Nullable ConditionKind named(String label) {
    for (ConditionKind kind : values()) {
      if (kind.label.equals(label)) {
        return kind;
      }
    }
    return null;
  }

  static List<String> labels() {
    return Arrays.stream(values()).map(ConditionKind::label).toList();
  }
}
