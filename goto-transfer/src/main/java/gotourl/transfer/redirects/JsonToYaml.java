package gotourl.transfer.redirects;

import gotourl.json.JsonReader.Numeral;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Writes a JSON tree as YAML for people to edit. Its numbers must be integers. */
public final class JsonToYaml {
  private JsonToYaml() {}

  public static String convert(Object tree) {
    DumpSettings settings =
        DumpSettings.builder()
            .setSchema(new CoreSchema())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setSplitLines(false)
            .setDereferenceAliases(true)
            .build();
    return new Dump(settings).dumpToString(plain(tree));
  }

  private static @Nullable Object plain(@Nullable Object tree) {
    return switch (tree) {
      case Numeral(String digits) -> new BigInteger(digits);
      case List<?> items -> items.stream().map(JsonToYaml::plain).toList();
      case Map<?, ?> members -> {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
        members.forEach((name, member) -> copy.put(name, plain(member)));
        yield copy;
      }
      case null, default -> tree;
    };
  }
}
