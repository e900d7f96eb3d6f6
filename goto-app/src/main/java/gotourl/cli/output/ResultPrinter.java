package gotourl.cli.output;

import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the result of a command as text or as JSON. */
public record ResultPrinter(Terminal terminal, boolean json) {

  public static final CommandOption JSON = CommandOption.flag("json", "print JSON instead of text");

  public static ResultPrinter of(Terminal terminal, CommandInput input) throws CommandException {
    return new ResultPrinter(terminal, input.isOn(JSON));
  }

  public interface Text {
    List<String> of(HttpReply reply) throws CommandException;
  }

  public void print(HttpReply reply, Text text) throws CommandException {
    if (json) {
      terminal.println(reply.text());
    } else {
      terminal.printLines(text.of(reply));
    }
    terminal.requireWritten();
  }

  /**
   * Prints the result of a command.
   *
   * @param result the fields of the JSON result, whose names must never change
   * @param text the result as one line of text
   */
  public void print(Map<String, ? extends @Nullable Object> result, String text) {
    terminal.println(json ? JsonTree.write(result) : text);
  }

  /**
   * Formats the number of links in the last line of an import or a verification. Scripts match "N
   * links" there, so only a terminal gets the singular.
   */
  public String links(long count) {
    return terminal.isInteractive().getAsBoolean() ? Plural.of(count, "link") : count + " links";
  }

  /** Returns whether a person reads the result, and not a script. */
  public boolean isTextOnTerminal() {
    return !json && terminal.isInteractive().getAsBoolean();
  }

  /** Prints a remark on standard error, except in JSON mode. */
  public void note(String text) {
    if (!json) {
      terminal.printError(text);
    }
  }

  /** Prints the warnings of a response on standard error, and returns the response. */
  public HttpReply warn(HttpReply reply) {
    reply.warnings().forEach(terminal::printError);
    return reply;
  }

  /** Returns the terminal for per-row messages, which go to standard error in JSON mode. */
  public Terminal forRows() {
    return json ? new Terminal(terminal.err(), terminal.err()) : terminal;
  }

  /**
   * Prints a link after a change.
   *
   * @param done the text to print instead if the API key is not allowed to read the link
   */
  public void printLink(HttpReply reply, String code, String done) throws CommandException {
    if (reply.isEmpty()) {
      print(Map.of("shortCode", code), done);
    } else {
      print(reply, answer -> fields(OwnerDisplay.named(answer.object())));
    }
  }

  public List<String> lines(Columns columns) {
    return columns.lines(terminal.columns().getAsInt());
  }

  /** Formats the non-null members of an object as names and values. */
  public static List<String> fields(Map<String, @Nullable Object> object) {
    Columns columns = new Columns();
    object.forEach((name, value) -> {
      if (value != null) {
        columns.add(
            name, value instanceof Map<?, ?> members ? members(members) : JsonTree.display(value));
      }
    });
    return columns.lines();
  }

  /** Formats an object on one line, such as {@code total 7, bots 1}. */
  private static String members(Map<?, ?> members) {
    return members.entrySet().stream()
        .filter(member -> member.getValue() != null)
        .map(member -> member.getKey() + " " + JsonTree.display(member.getValue()))
        .collect(Collectors.joining(", "));
  }
}
