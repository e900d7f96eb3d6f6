package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.EffectList;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommandGroup;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOption.Kind;
import gotourl.link.domain.InvalidOptionException;
import gotourl.link.domain.LogoImage;
import gotourl.link.domain.PreviewHosts;
import gotourl.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto domains}: lists, adds, edits and removes the domains of a running server. */
public final class DomainsCommand extends RemoteCommandGroup {

  private static final String PATH = "domains";
  private static final String GONE = "410";

  private static final CommandOption CASE_SENSITIVE =
      CommandOption.flag(
          "case-sensitive",
          "whether /AbC and /abc are different links (default: as on the default domain)");

  @Override
  public CommandInfo info() {
    return clientInfo(
        "domains [NAME]",
        "Lists, adds, edits and removes domains.",
        "An empty value removes a setting, and \"-private off\" turns a switch off. HOSTS is a comma-separated list, or none.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.concat(initial().stream(), Stream.of(EffectList.DRY_RUN)).toList();
  }

  private static List<CommandOption> initial() {
    return Stream.concat(editable().stream(), Stream.of(CASE_SENSITIVE)).toList();
  }

  /** This is not a constant, because every command would pay for building it. */
  private static List<DomainOption> fields() {
    // The API takes a template as a form of unknownRedirect.
    return DomainOption.ALL.stream().filter(field -> field.kind() != Kind.TEMPLATE).toList();
  }

  private static List<CommandOption> editable() {
    return fields().stream().map(DomainsCommand::option).toList();
  }

  private static CommandOption option(DomainOption field) {
    String label =
        switch (field.kind()) {
          case FLAG -> "";
          case GONE_STATUS -> "STATUS";
          case TARGET, TEMPLATE -> "URL";
          case FILE, IMAGE -> "FILE";
          case TEXT -> "TEXT";
          case HOSTS -> "HOSTS";
          case DAYS -> "DAYS";
        };
    String summary = field.description().split("\\. |, as a string", 2)[0];
    return new CommandOption(
        field.label().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT),
        label,
        Character.toLowerCase(summary.charAt(0)) + summary.substring(1));
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .add("[list]: prints all domains with the options that are set.", this::list)
        .add("add NAME: adds a domain. Its DNS record must point to the server.", this::add)
        .accepting(initial())
        .add("edit NAME: changes the given options. DEFAULT is the default domain.", this::edit)
        .accepting(editable())
        .add("rm NAME: removes a domain that has no links.", this::remove)
        .accepting(List.of(EffectList.DRY_RUN));
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(
        api.get(PATH),
        reply -> {
          Columns columns = new Columns();
          reply.list(PATH).forEach(each -> columns.add(JsonTree.text(each, "name"), flags(each)));
          return columns.lines();
        });
  }

  /** Returns the options that differ from their defaults, as they are written in a command. */
  private static String flags(Map<String, @Nullable Object> domain) {
    List<String> flags = new ArrayList<>();
    if (Boolean.FALSE.equals(domain.get(CASE_SENSITIVE.apiName()))) {
      flags.add("-" + CASE_SENSITIVE.name() + "=false");
    }
    for (DomainOption field : fields()) {
      Object value = domain.get(field.label());
      String flag = "-" + option(field).name();
      if (value != null && !value.equals(false)) {
        switch (field.kind()) {
          case FLAG, FILE, IMAGE -> flags.add(flag);
          case TEXT -> flags.add(flag + " " + Shell.quoted(value.toString()));
          case HOSTS -> flags.add(flag + " " + hosts((List<?>) value));
          case TARGET, TEMPLATE, DAYS -> flags.add(flag + " " + value);
          case GONE_STATUS -> {
            if (value.toString().equals(GONE)) {
              flags.add(flag + " " + GONE);
            }
          }
        }
      }
    }
    return String.join(" ", flags);
  }

  private static String hosts(List<?> hosts) {
    return hosts.isEmpty()
        ? PreviewHosts.NONE
        : hosts.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private void add(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> body = values(input);
    body.put("name", input.at(1));
    if (input.has(CASE_SENSITIVE)) {
      body.put(CASE_SENSITIVE.apiName(), input.isOn(CASE_SENSITIVE));
    }
    print("added", api.post(PATH, body), api, results);
  }

  private void edit(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> change = values(input);
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "\"goto domains edit\" needs an option to change, such as -use-default-links");
    }
    print("updated", api.patch(path(input), change, ""), api, results);
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    EffectList.run(
        input,
        results,
        query -> api.delete(path(input) + query, ""),
        () -> {
          var _ = results.warn(api.delete(path(input), ""));
          results.print(
              Map.of("removed", input.at(1)),
              "removed the domain " + input.at(1) + api.locationSuffix());
        });
  }

  private static String path(CommandInput input) {
    return PATH + "/" + ApiClient.segment(input.at(1));
  }

  private static void print(String verb, HttpReply reply, ApiClient api, ResultPrinter results)
      throws CommandException {
    String name = JsonTree.text(reply.object(), "name");
    results.print(
        results.warn(reply), _ -> List.of(verb + " the domain " + name + api.locationSuffix()));
  }

  private static Map<String, @Nullable Object> values(CommandInput input) throws CommandException {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (DomainOption field : fields()) {
      if (input.has(option(field))) {
        values.put(field.label(), value(field, input));
      }
    }
    return values;
  }

  private static @Nullable Object value(DomainOption field, CommandInput input)
      throws CommandException {
    CommandOption option = option(field);
    String text = input.last(option).orElseThrow();
    return switch (field.kind()) {
      case FLAG -> input.isOn(option);
      case TARGET, TEMPLATE, TEXT -> text.isEmpty() ? null : text;
      case HOSTS -> text.isEmpty() ? null : PreviewHosts.toList(text);
      case DAYS -> text.isEmpty() ? null : days(field, text);
      case IMAGE -> text.isEmpty() ? null : readLogo(CommandInput.path(text));
      case FILE -> text.isEmpty() ? null : read(CommandInput.path(text));
      case GONE_STATUS -> {
        if (!text.equals("404") && !text.equals(GONE)) {
          throw CommandException.usageError(
              "-%s: \"%s\" must be 404 or 410".formatted(option.name(), text));
        }
        yield Integer.parseInt(text);
      }
    };
  }

  private static Integer days(DomainOption field, String text) throws CommandException {
    try {
      return Integer.valueOf(field.normalize(text));
    } catch (InvalidOptionException e) {
      throw CommandException.usageError("-" + option(field).name() + " " + e.reason());
    }
  }

  private static String readLogo(Path file) throws CommandException {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > LogoImage.MAX_BYTES) {
        throw new CommandException(
            file + " must be a file of at most " + LogoImage.MAX_BYTES + " bytes");
      }
      return LogoImage.toUrl(Files.readAllBytes(file));
    } catch (InvalidOptionException e) {
      throw new CommandException(file + " " + e.reason(), e);
    } catch (IOException e) {
      throw new CommandException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static String read(Path file) throws CommandException {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > Kind.FILE.maxBytes()) {
        throw new CommandException(
            file + " must be a file of at most " + Kind.FILE.maxBytes() + " bytes");
      }
      return Files.readString(file);
    } catch (IOException e) {
      throw new CommandException(file + " cannot be read as UTF-8: " + e.getMessage(), e);
    }
  }
}
