package gotourl.transfer.redirects;

import gotourl.json.JsonReader.Numeral;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/** Writes a JSON tree as YAML for people to edit. Its numbers must be integers. */
public final class JsonToYaml {
  /** Covers the text that tools for YAML 1.1 would read as a boolean, a number or a time. */
  private static final Pattern YAML_1_1 =
      Pattern.compile("(?i)y|n|yes|no|on|off|=|[-+]?(0x[\\da-f_]+|0b[01_]+|[\\d.][-+\\d_:.etz ]*)");

  /** Makes the writer quote that text too. */
  private static final Schema SCHEMA =
      new CoreSchema() {
        @Override
        public ScalarResolver getScalarResolver() {
          ScalarResolver core = super.getScalarResolver();
          return (text, isPlain) -> {
            Tag tag = core.resolve(text, isPlain);
            return isPlain && tag.equals(Tag.STR) && YAML_1_1.matcher(text).matches()
                ? Tag.BOOL
                : tag;
          };
        }
      };

  private JsonToYaml() {}

  public static String convert(Object tree) {
    DumpSettings settings =
        DumpSettings.builder()
            .setSchema(SCHEMA)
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
