package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.LinkOption;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.outbound.OutboundRequest.Content;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code goto add URL}: creates a link on a running server. Without options or an API key it uses
 * the public web form, because some servers let anyone create links.
 */
public final class AddCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "add URL",
        Setting.Use.CLIENT,
        "Creates a link and prints its short URL.",
        "The https:// prefix is optional, as in example.com/docs. If the server corrects "
            + "the URL, the result is printed to standard error.",
        "Options require an API key, and some servers require one for every link. Set "
            + "GOTO_SECRET_FILE to a file that contains the key, or GOTO_SECRET to the key "
            + "itself.",
        "If URL is -, a link is created for each line of standard input. A line is a URL "
            + "or a JSON object in the API's format. Options provide defaults for all lines. "
            + "Rejected lines are listed on standard error and do not affect the others.",
        TimeParser.FORMS,
        EXIT_CODES);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return LinkOption.options(LinkOption.When.ADD);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    ServerAccess access = new ServerLocator(configuration).find();
    if (access.secret().isPresent()
        || !input.options().isEmpty()
        || input.first().equals(BulkEdit.STANDARD_INPUT)) {
      return super.run(configuration, input, terminal);
    }
    PlaceholderWarning.print(terminal, input.first());
    try (ServerClient server = new ServerClient(access)) {
      HttpReply created = postForm(server, input.first());
      terminal.println(created.text());
      printCorrectedTarget(terminal, input.first(), created.header("Long-Url"));
    }
    return ExitCode.DONE;
  }

  /** Prints the target on standard error if the server has corrected the URL. */
  private static void printCorrectedTarget(Terminal terminal, String url, String target) {
    if (!target.isEmpty() && !target.equals(url) && !target.equals(url + "/")) {
      terminal.printError("redirects to " + target);
    }
  }

  private static HttpReply postForm(ServerClient server, String url) throws CommandException {
    return server.plain(
        server
            .request("/add")
            .withHeader("Content-Type", "application/x-www-form-urlencoded")
            .withMethod(
                "POST", Content.of("url=" + URLEncoder.encode(url, StandardCharsets.UTF_8))));
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> fields = LinkOption.read(input, results.terminal());
    fields.replace("owner", null, "none"); // With null, the link would belong to its creator.
    if (input.first().equals(BulkEdit.STANDARD_INPUT)) {
      new BulkEdit(api, new AddWork(fields, results.terminal()), results).run();
      return;
    }
    Map<String, @Nullable Object> link = new LinkedHashMap<>();
    link.put("longUrl", input.first());
    link.putAll(fields);
    PlaceholderWarning.print(results.terminal(), link.get("longUrl"));
    HttpReply created = results.warn(api.create("links", link));
    results.print(created, reply -> List.of(JsonTree.text(reply.object(), "shortUrl")));
    if (!results.json()) {
      printCorrectedTarget(
          results.terminal(), input.first(), JsonTree.text(created.object(), "longUrl"));
    }
  }
}
