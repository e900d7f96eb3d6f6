package gotourl.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.console.CommandException;
import gotourl.json.JsonReader;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType.Kind;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.YamlToJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;

/** Reads a YAML or JSON list of links. It checks the names of fields, but not their values. */
final class LinkListFile {
  /** The fields that a file can have. */
  static final List<LinkField> FIELDS =
      LinkField.ALL.stream()
          .filter(field -> field.access().allowsCreate())
          .filter(field -> field.access() != LinkField.Access.CREATE_OPTION)
          .toList();

  private static final String EXPECTED =
      "expected a list of links, each with the fields shortCode and longUrl";

  /** One link of the file, with the JSON values and the lines of its fields. */
  record Entry(int line, Map<LinkField, @Nullable Object> values, Map<LinkField, Integer> lines) {
    int line(LinkField field) {
      return lines.getOrDefault(field, line);
    }
  }

  private LinkListFile() {}

  static boolean isJson(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".json");
  }

  static Optional<LinkField> field(String name) {
    return FIELDS.stream().filter(field -> field.label().equals(name)).findFirst();
  }

  static List<Entry> read(Path file, LineErrors errors) throws CommandException {
    List<Entry> entries = new ArrayList<>();
    try (JsonParser in = JsonReader.parser(json(file))) {
      // A YAML file can have several documents, and an empty one is null.
      for (JsonToken list = in.nextToken(); list != null; list = in.nextToken()) {
        if (list != JsonToken.VALUE_NULL) {
          require(in, JsonToken.START_ARRAY);
          while (in.nextToken() != JsonToken.END_ARRAY) {
            entries.add(entry(in, errors));
          }
        }
      }
    } catch (JacksonException e) {
      String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
      throw new CommandException(file + line + ": " + e.getOriginalMessage(), e);
    }
    return entries;
  }

  private static byte[] json(Path file) throws CommandException {
    try {
      byte[] text = Files.readString(file).getBytes(UTF_8);
      if (isJson(file)) {
        return text;
      }
      ByteArrayOutputStream json = new ByteArrayOutputStream();
      YamlToJson.convert(new ByteArrayInputStream(text), json);
      return json.toByteArray();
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

  private static Entry entry(JsonParser in, LineErrors errors) {
    require(in, JsonToken.START_OBJECT);
    Entry entry =
        new Entry(line(in), new EnumMap<>(LinkField.class), new EnumMap<>(LinkField.class));
    Runnable onDuplicate =
        () ->
            errors.add(line(in), "the field " + QuotedText.of(in.currentName()) + " appears twice");
    while (in.nextToken() != JsonToken.END_OBJECT) {
      LinkField field = field(in.currentName()).orElse(null);
      if (field == null) {
        errors.add(line(in), unknown(in.currentName()));
      } else if (entry.lines.putIfAbsent(field, line(in)) != null) {
        onDuplicate.run();
      }
      var _ = in.nextToken();
      Object value = JsonReader.tree(in, onDuplicate);
      if (field != null) {
        entry.values.putIfAbsent(field, typed(field.type().kind(), value));
      }
    }
    return entry;
  }

  private static int line(JsonParser in) {
    return in.currentTokenLocation().getLineNr();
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
