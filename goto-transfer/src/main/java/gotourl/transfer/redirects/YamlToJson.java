package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.transfer.model.QuotedText;
import java.io.BufferedOutputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.core.JacksonException;

/**
 * Converts YAML to JSON that has each value on the same line, so that both formats share one reader
 * and messages name the right line.
 *
 * <p>It works on the parser's events instead of loading the document. That keeps memory use
 * constant, preserves duplicate keys, and leaves {@code 007}, {@code no} and {@code 1e3} as text.
 */
public final class YamlToJson {

  /** Limits the size of the output, which aliases can make much larger than the input. */
  private static final int MAX_JSON_BYTES = 1 << 28;

  /** Limits a single value with the comments before it, because the parser holds it in memory. */
  private static final int MAX_VALUE_CHARS = 1 << 19;

  /** Limits all anchored values together, which stay in memory to the end. */
  private static final int MAX_ANCHOR_CHARS = 1 << 20;

  /** Limits the keys that are remembered for each open mapping, in case it has a merge key. */
  private static final int MAX_KEY_CHARS = 1 << 14;

  /** The memory that an entry of a hash table takes, in characters. */
  private static final int ENTRY_CHARS = 48;

  /** Limits recursion. */
  private static final int MAX_DEPTH = 32;

  private static final int BUFFER_CHARS = 1 << 13;

  private static final ScalarResolver RESOLVER = new CoreSchema().getScalarResolver();

  private static final Set<String> OWN_TAGS =
      Stream.of("str", "null", "bool", "int", "float", "timestamp", "seq", "map", "merge")
          .map(name -> Tag.PREFIX + name)
          .collect(Collectors.toSet());

  private final Iterator<Event> events;
  private final OutputStream json;
  private final int maxJsonBytes;

  /** The keys that need a value, or null unless the conversion is strict. */
  private final @Nullable Set<String> needValues;

  private final Map<String, String> anchors = new HashMap<>();

  /** The JSON of the anchored or merged values that are being read. */
  private final StringBuilder recording = new StringBuilder();

  private int openRecordings;

  /** Whether the value of a merge key is being read, which is recorded but not written. */
  private boolean isMerging;

  private int line = 1;
  private int valueChars;
  private int anchorChars;
  private int jsonBytes;

  private YamlToJson(
      Reader yaml, OutputStream json, int maxJsonBytes, @Nullable Set<String> needValues) {
    LoadSettings settings =
        LoadSettings.builder()
            .setBufferSize(BUFFER_CHARS)
            .setCodePointLimit(MAX_JSON_BYTES)
            .build();
    this.events = new Parse(settings).parseReader(new LimitedReader(yaml)).iterator();
    this.json = new BufferedOutputStream(json);
    this.maxJsonBytes = maxJsonBytes;
    this.needValues = needValues;
  }

  /**
   * Converts UTF-8 to UTF-8, with one JSON value for each YAML document.
   *
   * @throws IOException if the YAML is invalid or exceeds a limit; the JSON before that point has
   *     been written
   */
  public static void convert(InputStream yaml, OutputStream json) throws IOException {
    convert(yaml, json, MAX_JSON_BYTES);
  }

  static void convert(InputStream yaml, OutputStream json, int maxJsonBytes) throws IOException {
    new YamlToJson(new InputStreamReader(yaml, UTF_8), json, maxJsonBytes, null).documents();
  }

  /**
   * Works like {@link #convert}, but finds null as YAML's core schema does, and refuses the tags of
   * other programs.
   *
   * @param needValues the keys whose value must not be empty, as it is before {@code #} or after an
   *     anchor
   */
  public static void convertStrictly(
      Reader yaml, OutputStream json, int maxJsonBytes, Set<String> needValues) throws IOException {
    new YamlToJson(yaml, json, maxJsonBytes, needValues).documents();
  }

  private void documents() throws IOException {
    try {
      while (events.hasNext()) {
        if (next() instanceof NodeEvent root) {
          value(root, 0);
          write(" ");
        }
      }
    } catch (MarkedYamlEngineException e) {
      int at = e.getProblemMark().map(YamlToJson::line).orElse(line);
      throw new IOException(
          "invalid YAML at line " + at + ": " + QuotedText.escaped(e.getProblem()), e);
    } catch (NumberFormatException e) {
      // The parser does not check the digits of an escape before it converts them.
      throw invalid("the text that follows has an invalid escape sequence");
    } catch (YamlEngineException e) {
      throw switch (e.getCause()) {
        case IOException cause -> cause;
        case null, default -> invalid(QuotedText.escaped(String.valueOf(e.getMessage())));
      };
    } finally {
      json.flush();
    }
  }

  private Event next() throws IOException {
    valueChars = 0;
    Event event = events.next();
    Optional<String> tag =
        switch (event) {
          case ScalarEvent scalar -> scalar.getTag();
          case CollectionStartEvent start -> start.getTag();
          default -> Optional.empty();
        };
    if (needValues != null && tag.isPresent() && !OWN_TAGS.contains(tag.get())) {
      moveTo(event);
      throw invalid(
          "it has a tag that YAML does not define; if the ! belongs to the text, put that in quotes");
    }
    return event;
  }

  private static int line(Mark mark) {
    return mark.getLine() + 1;
  }

  private void value(Event event, int depth) throws IOException {
    moveTo(event);
    if (depth > MAX_DEPTH) {
      throw invalid("it is nested more than " + MAX_DEPTH + " levels deep");
    }
    if (event instanceof AliasEvent alias) {
      write(resolve(alias));
    } else if (event instanceof NodeEvent node && node.getAnchor().isPresent()) {
      int start = startRecording();
      content(event, depth);
      define(node.getAnchor().get(), stopRecording(start));
    } else {
      content(event, depth);
    }
  }

  private void content(Event event, int depth) throws IOException {
    switch (event) {
      case ScalarEvent scalar -> write(scalar(scalar));
      case MappingStartEvent _ -> mapping(depth);
      default -> sequence(depth);
    }
  }

  private String scalar(ScalarEvent scalar) {
    String text = scalar.getValue();
    if (needValues != null
        && scalar
            .getTag()
            .map(Tag::new)
            .orElseGet(() -> RESOLVER.resolve(text, scalar.isPlain()))
            .equals(Tag.NULL)) {
      return "null";
    }
    if (!scalar.isPlain() || scalar.getTag().isPresent()) {
      return JsonTree.write(text);
    }
    return switch (text) {
      case "", "~", "null" -> "null";
      case "true", "false" -> text;
      default -> JsonTree.write(text);
    };
  }

  private void sequence(int depth) throws IOException {
    write("[");
    String separator = "";
    for (Event item = next(); !(item instanceof CollectionEndEvent); item = next()) {
      write(separator);
      value(item, depth + 1);
      separator = ",";
    }
    write("]");
  }

  private void mapping(int depth) throws IOException {
    write("{");
    Set<String> keys = new HashSet<>();
    long keyChars = 0;
    String merged = null;
    for (Event event = next(); !(event instanceof CollectionEndEvent); event = next()) {
      if (event instanceof ScalarEvent key && key.isPlain() && key.getValue().equals("<<")) {
        if (merged != null) {
          throw invalid("a mapping has two merge keys (<<); use one with a list");
        }
        merged = mergedValue(depth);
        continue;
      }
      write(keyChars == 0 ? "" : ",");
      String key = key(event);
      write(key + ":");
      Event value = next();
      if (event instanceof ScalarEvent name
          && needValues != null
          && needValues.contains(name.getValue())
          && isEmpty(value)) {
        throw invalid(
            name.getValue()
                + " has no value; put a text that begins with # or & in quotes, or write null");
      }
      value(value, depth + 1);
      keyChars += key.length() + ENTRY_CHARS;
      if (keyChars <= MAX_KEY_CHARS) {
        keys.add(key);
      }
    }
    if (merged != null) {
      if (keyChars > MAX_KEY_CHARS) {
        throw invalid("a mapping with a merge key (<<) has too many other keys");
      }
      merge(merged, keys);
    }
    write("}");
  }

  private static boolean isEmpty(Event event) {
    return event instanceof ScalarEvent scalar
        && scalar.isPlain()
        && scalar.getValue().isEmpty()
        && scalar.getTag().isEmpty();
  }

  /** Returns a key as a JSON string. */
  private String key(Event event) throws IOException {
    moveTo(event);
    if (event instanceof ScalarEvent scalar) {
      String key = JsonTree.write(scalar.getValue());
      if (scalar.getAnchor().isPresent()) {
        define(scalar.getAnchor().get(), key);
      }
      return key;
    }
    if (event instanceof AliasEvent alias && resolve(alias).startsWith("\"")) {
      return resolve(alias);
    }
    throw invalid("a key must be text");
  }

  private String mergedValue(int depth) throws IOException {
    boolean wasMerging = isMerging;
    isMerging = true;
    int start = startRecording();
    value(next(), depth + 1);
    String merged = stopRecording(start);
    recording.setLength(start);
    isMerging = wasMerging;
    return merged;
  }

  /** Writes the entries of the merged mappings, except those whose keys the mapping already has. */
  private void merge(String merged, Set<String> keys) throws IOException {
    Object value;
    try {
      value = JsonReader.read(merged);
    } catch (JacksonException e) {
      throw invalid("a merged mapping (<<) has a duplicate key or is nested too deeply");
    }
    List<? extends @Nullable Object> mappings =
        value instanceof List<?> list ? list : Collections.singletonList(value);
    for (Object mapping : mappings) {
      if (!(mapping instanceof Map<?, ?> entries)) {
        throw invalid("the value of a merge key (<<) must be a mapping");
      }
      for (Map.Entry<?, ?> entry : entries.entrySet()) {
        String key = JsonTree.write(entry.getKey());
        if (keys.add(key)) {
          write((keys.size() == 1 ? "" : ",") + key + ":" + JsonTree.write(entry.getValue()));
        }
      }
    }
  }

  private int startRecording() {
    openRecordings++;
    return recording.length();
  }

  private String stopRecording(int start) {
    String recorded = recording.substring(start);
    if (--openRecordings == 0) {
      recording.setLength(0);
    }
    return recorded;
  }

  private void define(Anchor anchor, String value) throws IOException {
    anchorChars += anchor.getValue().length() + value.length() + ENTRY_CHARS;
    requireRoomForAnchors();
    anchors.put(anchor.getValue(), value);
  }

  private void requireRoomForAnchors() throws IOException {
    if (anchorChars + recording.length() > MAX_ANCHOR_CHARS) {
      throw invalid("the anchors (&name) hold more than " + MAX_ANCHOR_CHARS + " characters");
    }
  }

  private String resolve(AliasEvent alias) throws IOException {
    String name = alias.getAlias().getValue();
    String value = anchors.get(name);
    if (value == null) {
      throw invalid("the alias " + QuotedText.of("*" + name) + " has no complete anchor before it");
    }
    return value;
  }

  private void moveTo(Event event) throws IOException {
    for (int target = event.getStartMark().map(YamlToJson::line).orElse(line);
        line < target;
        line++) {
      json.write('\n');
    }
  }

  private void write(String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    jsonBytes += bytes.length;
    if (jsonBytes > maxJsonBytes) {
      throw invalid("as JSON with aliases expanded, it has more than " + maxJsonBytes + " bytes");
    }
    if (openRecordings > 0) {
      recording.append(text);
      requireRoomForAnchors();
    }
    if (!isMerging) {
      json.write(bytes);
    }
  }

  private IOException invalid(String reason) {
    return new IOException("cannot read the YAML at line " + line + ": " + reason);
  }

  /** Stops the parser when it reads too much without producing an event. */
  private final class LimitedReader extends FilterReader {

    LimitedReader(Reader in) {
      super(in);
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
      if (valueChars > MAX_VALUE_CHARS) {
        throw invalid("the next value is longer than " + MAX_VALUE_CHARS + " characters");
      }
      int count = super.read(into, offset, length);
      valueChars += Math.max(0, count);
      return count;
    }
  }
}
