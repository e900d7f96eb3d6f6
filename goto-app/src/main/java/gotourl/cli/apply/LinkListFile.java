package gotourl.cli.apply;

import static gotourl.link.apply.ApplyEntry.FIELDS;
import static java.util.stream.Collectors.toSet;

import gotourl.cli.apply.LineErrors.Place;
import gotourl.console.CommandException;
import gotourl.json.JsonReader;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.link.apply.ApplyEntry;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType.Kind;
import gotourl.text.Plural;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.YamlToJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.util.ByteArrayBuilder;

/** Reads YAML or JSON lists of links. It checks the names of fields, but not their values. */
final class LinkListFile {
  static final int MAX_LINKS = 50_000;

  /** The limit for all files together, both as they are and as JSON. */
  static final int MAX_BYTES = 16 << 20;

  /** An empty value could mean either to omit these fields, or to clear them. */
  private static final Set<String> NEED_A_VALUE =
      ApplyEntry.OPTIONAL.stream().map(LinkField::label).collect(toSet());

  private static final Pattern SPACED_TIME =
      Pattern.compile("^(\\d{4}-\\d\\d-\\d\\d) +([\\d:.]+) *");

  private static final String EXPECTED =
      "expected a list of links, each with the fields shortCode and longUrl";

  private static final String ADVICE = "; split the links by tag";

  /**
   * One link of a file.
   *
   * @param lines the line of each of the {@link ApplyEntry#FIELDS}, or 0 if it is omitted
   */
  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  record Entry(Place start, byte[] json, int[] lines) {
    boolean has(LinkField field) {
      return lines[FIELDS.indexOf(field)] > 0;
    }

    Place place(LinkField field) {
      return has(field) ? new Place(start.file(), lines[FIELDS.indexOf(field)]) : start;
    }

    String text() {
      return new String(json, StandardCharsets.UTF_8);
    }
  }

  private final LineErrors errors;
  private final List<Entry> entries = new ArrayList<>();
  private int bytesLeft = MAX_BYTES;

  private LinkListFile(LineErrors errors) {
    this.errors = errors;
  }

  static boolean isJson(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".json");
  }

  static Optional<LinkField> field(String name) {
    return FIELDS.stream().filter(field -> field.label().equals(name)).findFirst();
  }

  /** Reads the files as one list. */
  static List<Entry> read(List<Path> files, LineErrors errors) throws CommandException {
    LinkListFile reader = new LinkListFile(errors);
    for (Path file : files) {
      reader.read(file, files.size() == 1 ? "" : file.toString());
    }
    return reader.entries;
  }

  private void read(Path file, String name) throws CommandException {
    try (JsonParser in = JsonReader.parser(json(file))) {
      // A YAML file can have several documents, and an empty one is null.
      for (JsonToken list = in.nextToken(); list != null; list = in.nextToken()) {
        if (list != JsonToken.VALUE_NULL) {
          require(in, JsonToken.START_ARRAY);
          while (in.nextToken() != JsonToken.END_ARRAY) {
            entries.add(entry(in, name));
          }
        }
      }
    } catch (JacksonException e) {
      String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
      throw new CommandException(file + line + ": " + e.getOriginalMessage(), e);
    }
  }

  private byte[] json(Path file) throws CommandException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] text = in.readNBytes(bytesLeft + 1);
      if (text.length > bytesLeft) {
        throw new CommandException(
            "%s exceeds the limit of %d MiB for one run%s"
                .formatted(file, MAX_BYTES >> 20, ADVICE));
      }
      Reader decoded =
          new InputStreamReader(
              new ByteArrayInputStream(text), StandardCharsets.UTF_8.newDecoder());
      byte[] json = text;
      if (isJson(file)) {
        decoded.transferTo(Writer.nullWriter());
      } else {
        ByteArrayBuilder converted = new ByteArrayBuilder();
        YamlToJson.convertStrictly(decoded, converted, bytesLeft, NEED_A_VALUE);
        json = converted.toByteArray();
      }
      bytesLeft = Math.max(0, bytesLeft - json.length);
      return json;
    } catch (NoSuchFileException e) {
      throw new CommandException(
          file + " does not exist; to create it from the existing links, add -init", e);
    } catch (AccessDeniedException e) {
      throw new CommandException("cannot read " + file + ": permission denied", e);
    } catch (CharacterCodingException e) {
      throw new CommandException(file + " is not valid UTF-8; save it in that encoding", e);
    } catch (IOException e) {
      throw new CommandException(file + ": " + e.getMessage(), e);
    }
  }

  private static void require(JsonParser in, JsonToken token) {
    if (in.currentToken() != token) {
      throw new StreamReadException(in, EXPECTED, in.currentTokenLocation());
    }
  }

  private Entry entry(JsonParser in, String file) {
    require(in, JsonToken.START_OBJECT);
    if (entries.size() == MAX_LINKS) {
      throw new StreamReadException(
          in,
          "one run can have at most " + Plural.of(MAX_LINKS, "link") + ADVICE,
          in.currentTokenLocation());
    }
    Place start = place(in, file);
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    int[] lines = new int[FIELDS.size()];
    Runnable onDuplicate =
        () ->
            errors.add(
                place(in, file), "the field " + QuotedText.of(in.currentName()) + " appears twice");
    while (in.nextToken() != JsonToken.END_OBJECT) {
      LinkField field = field(in.currentName()).orElse(null);
      if (field == null) {
        errors.add(place(in, file), unknown(in.currentName()));
      } else if (values.containsKey(field.label())) {
        onDuplicate.run();
      } else {
        lines[FIELDS.indexOf(field)] = place(in, file).line();
      }
      var _ = in.nextToken();
      Object value = JsonReader.tree(in, onDuplicate);
      if (field != null) {
        values.putIfAbsent(field.label(), typed(field.type().kind(), value));
      }
    }
    return new Entry(start, JsonTree.write(values).getBytes(StandardCharsets.UTF_8), lines);
  }

  private static Place place(JsonParser in, String file) {
    return new Place(file, in.currentTokenLocation().getLineNr());
  }

  private static String unknown(String name) {
    return LinkField.ALL.stream().anyMatch(field -> field.label().equals(name))
        ? name + " cannot be set in a file; remove it"
        : "unknown field %s; the fields are listed in \"goto help apply\""
            .formatted(QuotedText.of(name));
  }

  /** Lets the field decide the type of a scalar, so that {@code 007} is a code and 7 a limit. */
  private static @Nullable Object typed(Kind kind, @Nullable Object value) {
    return switch (value) {
      case String text when kind == Kind.INTEGER && text.matches("-?[0-9]{1,18}") ->
          new Numeral(Long.toString(Long.parseLong(text)));
      case String text when kind == Kind.BOOLEAN && text.matches("(?i)true|false") ->
          Boolean.valueOf(text);
      case String text when kind == Kind.TIME -> SPACED_TIME.matcher(text).replaceFirst("$1T$2");
      case Boolean _, Numeral _ when kind != Kind.BOOLEAN && kind != Kind.INTEGER ->
          JsonTree.write(value);
      case List<?> items -> items.stream().map(item -> typed(kind, item)).toList();
      case Map<?, ?> members -> {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(JsonTree.members(members));
        copy.replaceAll((_, member) -> typed(kind, member));
        yield copy;
      }
      case null, default -> value;
    };
  }
}
