package gotourl.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The well-known sources of clicks. The file {@code sources.txt} describes its own format. */
final class SourceTable {

  record Source(String name, Channel channel) {}

  static final SourceTable BUILT_IN = load("sources.txt");

  /** The ending that stands for {@code .com} and all country domains. */
  private static final String ANY_COUNTRY = ".*";

  private static final int COUNTRY_CHARS = 2;

  private final Map<String, Source> domains = new HashMap<>();
  private final Map<String, Source> exactValues = new HashMap<>();
  private final int checksum;

  /**
   * Parses a table.
   *
   * @throws IllegalArgumentException if a line is invalid, or if two sources share a value
   */
  SourceTable(String text) {
    text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(this::add);
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(UTF_8));
    checksum = (int) crc.getValue();
  }

  private static SourceTable load(String file) {
    try (InputStream in = SourceTable.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException(file + " is not in the jar");
      }
      return new SourceTable(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(String line) {
    String[] fields = line.split("\\|", -1);
    if (fields.length < 3 || fields.length > 4) {
      throw new IllegalArgumentException("expected three or four fields: " + line);
    }
    Channel channel = Channel.valueOf(fields[1].strip().toUpperCase(Locale.ROOT));
    Source source = new Source(fields[0].strip(), channel);
    for (String separator : List.of(" ", "", "-", "_")) {
      put(exactValues, source.name.toLowerCase(Locale.ROOT).replace(" ", separator), source);
    }
    for (String domain : words(fields[2])) {
      put(domains, domain, source);
      put(exactValues, domain, source);
    }
    for (String value : words(fields.length == 4 ? fields[3] : "")) {
      put(exactValues, value, source);
    }
  }

  private static List<String> words(String field) {
    return field.isBlank() ? List.of() : List.of(field.strip().split(" +"));
  }

  private static void put(Map<String, Source> sources, String value, Source source) {
    Source other = sources.put(value, source);
    if (other != null && !other.equals(source)) {
      throw new IllegalArgumentException(value + " belongs to both " + other + " and " + source);
    }
  }

  /** Returns the source of a lowercase host, Android package or {@code utm_source}. */
  Optional<Source> find(String value) {
    int ending = countryEnding(value);
    Source source = get(exactValues, value, 0, ending);
    for (int dot = value.indexOf('.');
        source == null && dot >= 0;
        dot = value.indexOf('.', dot + 1)) {
      source = get(domains, value, dot + 1, ending);
    }
    return Optional.ofNullable(source);
  }

  /** Looks up the host from an index on, first with its own ending and then with any country's. */
  private static @Nullable Source get(
      Map<String, Source> sources, String host, int start, int ending) {
    Source source = sources.get(host.substring(start));
    return source == null && start < ending
        ? sources.get(host.substring(start, ending) + ANY_COUNTRY)
        : source;
  }

  /**
   * Returns the index of an ending such as .com, .de, .co.uk or .com.br, or -1 if there is none.
   */
  private static int countryEnding(String host) {
    int last = host.lastIndexOf('.');
    if (host.length() - last - 1 != COUNTRY_CHARS) {
      return host.endsWith(".com") ? last : -1;
    }
    int previous = host.lastIndexOf('.', last - 1);
    return host.startsWith(".co.", previous) || host.startsWith(".com.", previous)
        ? previous
        : last;
  }

  /** Returns a number that changes whenever the table does, and is the same in every process. */
  int checksum() {
    return checksum;
  }
}
