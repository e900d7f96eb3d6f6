package gotourl.cli.client;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.console.Terminal;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command-line option for a link field. Values are not validated here: the server does that,
 * and reports all errors at once.
 */
public final class LinkOption {

  public static final LinkOption LONG_URL = new LinkOption(LinkField.LONG_URL);
  public static final LinkOption SHORT_CODE = new LinkOption(LinkField.SHORT_CODE);

  public enum When {
    ADD,
    EDIT
  }

  private static final CommandOption SET =
      new CommandOption("set", "NAME=JSON", "set any field by its API name; can be repeated");

  private static final String NULL = "null";

  /** The maximum length of an invalid value that an error message quotes. */
  private static final int MAX_SHOWN_CHARS = 80;

  private final LinkField attribute;
  private final String flag;

  private LinkOption(LinkField attribute) {
    this.attribute = attribute;
    this.flag =
        switch (attribute) {
          case LONG_URL -> "url";
          case SHORT_CODE -> "code";
          case NEW_DOMAIN -> "to-domain";
          default -> attribute.name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
  }

  public static LinkOption[] values() {
    List<LinkOption> options = new ArrayList<>();
    for (LinkField attribute : LinkField.ALL) {
      if (!attribute.access().isReadOnly()) {
        options.add(new LinkOption(attribute));
      }
    }
    return options.toArray(new LinkOption[0]);
  }

  public static List<CommandOption> options(When when) {
    return Stream.concat(
            Stream.of(values()).filter(option -> option.isFor(when)).map(LinkOption::option),
            Stream.of(SET))
        .toList();
  }

  /** Returns the name of the option that sets an API field, without the leading dash. */
  static Optional<String> ofField(String field) {
    return Stream.of(values())
        .filter(option -> option.field().equals(field))
        .map(option -> option.flag)
        .findFirst();
  }

  public String field() {
    return attribute.label();
  }

  public boolean isFor(When command) {
    // The add command takes the target URL as a positional argument, so it has no option for that
    // field.
    return command == When.EDIT
        ? attribute.access().allowsEdit()
        : attribute.access().allowsCreate() && attribute != LinkField.LONG_URL;
  }

  private CommandOption option() {
    String text = attribute.description();
    StringBuilder help = new StringBuilder().append(Character.toLowerCase(text.charAt(0)));
    int end = text.indexOf(". ");
    help.append(text, 1, end < 0 ? text.length() - 1 : end).append(hint());
    return new CommandOption(flag, placeholder(), help.toString());
  }

  private String hint() {
    return switch (attribute) {
      case SHORT_CODE -> "; generated for a new link if omitted";
      case REDIRECT_OLD_CODE, ENABLED, PRIVATE, ARCHIVED, CONFIRM_VISIT ->
          "; add \"off\" to turn this off";
      case TAGS, ALIASES -> ", separated by commas";
      case VALID_SINCE -> ": 2027-06-30, \"2027-06-30 18:00\", or 12h or 30d from now";
      case VALID_UNTIL -> "; a date without a time means the end of that day";
      case RULES -> ", as JSON; @FILE reads them from a file";
      case OWNER -> "; also accepts me, an email address, or null for no owner";
      case PASSWORD -> "; the command prompts for it";
      default -> "";
    };
  }

  /** Returns the name of the value in the help text, or an empty string for a switch. */
  private String placeholder() {
    return switch (attribute) {
      case LONG_URL -> "URL";
      case SHORT_CODE -> "CODE";
      case DOMAIN, NEW_DOMAIN -> "HOST";
      case REDIRECT_STATUS -> "STATUS";
      case EXTRA_PATH -> "MODE";
      case OWNER -> "OWNER";
      case EXTERNAL_ID -> "ID";
      case PASSWORD -> "";
      default ->
          switch (attribute.type().kind()) {
            case BOOLEAN -> "";
            case INTEGER -> "COUNT";
            case LINE, TEXT -> attribute.type().format() == ValueType.Format.ANY ? "TEXT" : "URL";
            case TIME, LIST, JSON -> attribute.type().kind().name();
          };
    };
  }

  public static Map<String, @Nullable Object> read(CommandInput input, Terminal terminal)
      throws CommandException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (LinkOption option : values()) {
      List<String> values = input.all(option.flag);
      if (!values.isEmpty()) {
        fields.put(option.field(), option.value(values, terminal));
      }
    }
    for (String set : input.all(SET.name())) {
      int equals = set.indexOf('=');
      if (equals <= 0) {
        throw CommandException.usageError("-set: \"" + set + "\" must have the form NAME=JSON");
      }
      fields.put(set.substring(0, equals), json("-set", set.substring(equals + 1)));
    }
    return fields;
  }

  /** Parses a value. The word {@code null} clears a field. */
  private @Nullable Object value(List<String> values, Terminal terminal) throws CommandException {
    String last = values.getLast();
    if (last.equals(NULL)) {
      return null;
    }
    if (attribute.access() == LinkField.Access.SECRET) {
      return hidden(last, terminal);
    }
    return switch (attribute.type().kind()) {
      case LINE, TEXT -> last;
      case BOOLEAN, INTEGER, JSON -> json("-" + flag, last);
      case LIST -> items(values);
      case TIME -> time(last, terminal);
    };
  }

  private String time(String text, Terminal terminal) throws CommandException {
    TimeParser.Meaning meaning =
        attribute == LinkField.VALID_UNTIL ? TimeParser.Meaning.END : TimeParser.Meaning.START;
    return TimeParser.ofSystem().read("-" + flag, text, meaning, terminal);
  }

  private String hidden(String value, Terminal terminal) throws CommandException {
    if (!value.equals("true")) {
      throw CommandException.usageError(
          "-%s: other users can see the command line; use -%s without a value, then type it at the prompt or pipe it to standard input"
              .formatted(flag, flag));
    }
    return terminal.readHidden(flag);
  }

  /** Splits the comma-separated values of a repeatable option into one list. */
  public static List<String> items(List<String> values) {
    List<String> items = new ArrayList<>();
    for (String value : values) {
      Stream.of(value.split(",", -1))
          .map(String::strip)
          .filter(i -> !i.isEmpty())
          .forEach(items::add);
    }
    return items;
  }

  /** Parses the text as JSON. For {@code @FILE}, parses the content of that file instead. */
  public static @Nullable Object json(String flag, String text) throws CommandException {
    try {
      return JsonInput.parse(
          text.startsWith("@") ? Files.readString(Path.of(text.substring(1))) : text);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException(
          flag + ": " + text.substring(1) + " cannot be read: " + e.getMessage(), e);
    } catch (CommandException notJson) {
      throw CommandException.usageError(
          flag
              + ": \""
              + shortened(text)
              + "\": "
              + notJson.getMessage()
              + " (JSON strings need double quotes)");
    }
  }

  private static String shortened(String text) {
    return text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "…";
  }
}
