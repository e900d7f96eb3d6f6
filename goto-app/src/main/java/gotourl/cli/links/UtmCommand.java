package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommandGroup;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.document.UtmTemplate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code goto utm}: lists, saves and removes UTM templates. */
public final class UtmCommand extends RemoteCommandGroup {

  private static final String PATH = "utm-templates";
  private static final String USAGE =
      "\"goto utm\" expects \"list\", \"rm NAME\", or \"set NAME\" with options such as -source";

  @Override
  public CommandInfo info() {
    return clientInfo("utm [NAME]", "Lists, saves and removes the dashboard's UTM templates.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return UtmTemplate.PARAMETERS.stream()
        .map(name -> new CommandOption(name, "TEXT", "the value of utm_" + name))
        .toList();
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .add("[list]: prints all templates with their parameters.", this::list)
        .add(
            "set NAME: creates or replaces a template with the parameters in the options.",
            this::set)
        .accepting(ownOptions())
        .add(
            "rm NAME: removes a template. Links that were created with it do not change.",
            this::remove)
        .withUsageError(_ -> USAGE);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(api.get(PATH), reply -> results.lines(table(reply.list("templates"))));
  }

  private void set(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, Object> values = new LinkedHashMap<>();
    for (String parameter : UtmTemplate.PARAMETERS) {
      input.last(parameter).ifPresent(value -> values.put(parameter, value));
    }
    if (values.isEmpty()) {
      throw CommandException.usageError(USAGE);
    }
    results.print(
        api.sendJson("PUT", PATH + "/" + ApiClient.segment(input.at(1)), values),
        _ -> List.of("saved the template " + input.at(1) + api.locationSuffix()));
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String name = input.at(1);
    var _ = api.delete(PATH + "/" + ApiClient.segment(name), "");
    results.print(Map.of("removed", name), "removed the template " + name + api.locationSuffix());
  }

  private static Columns table(List<Map<String, @Nullable Object>> templates) {
    Columns columns = new Columns();
    for (Map<String, @Nullable Object> template : templates) {
      columns.add(
          JsonTree.text(template, UtmTemplate.NAME),
          UtmTemplate.PARAMETERS.stream()
              .filter(parameter -> template.get(parameter) != null)
              .map(parameter -> parameter + "=" + JsonTree.text(template, parameter))
              .collect(Collectors.joining(", ")));
    }
    return columns;
  }
}
