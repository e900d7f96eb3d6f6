package gotourl.cli.stats;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code goto reset-clicks LINK}: deletes all clicks of a link. */
public final class ResetClicksCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return clientInfo(
        "reset-clicks LINK",
        "Permanently deletes all clicks of a link.",
        LinkResolver.HELP,
        "The clicks on the link's aliases and previous codes are deleted too, but LINK must be its"
            + " current short code. An imported click total stays, and so do the visits that have"
            + " counted toward a visit limit.");
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    LinkPath link = LinkResolver.resolve(api, input.first());
    // An API key without the scope "read" cannot see the link.
    Optional<HttpReply> found = api.find(link.path(), 403, 404);
    Map<String, @Nullable Object> fields =
        found.isPresent() ? found.get().object() : new LinkedHashMap<>();
    requireCurrentCode(link, fields);
    Map<String, List<String>> query = new LinkedHashMap<>();
    query.put("code", List.of(link.code()));
    link.domain().ifPresent(host -> query.put("domain", List.of(host)));
    HttpReply reply = api.delete("clicks" + ApiClient.query(query), "");

    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("shortCode", link.code());
    result.put("domain", link.domain().orElse(null));
    String clicks = "the clicks";
    // An API key without the scope "read" does not get the number.
    if (!reply.isEmpty()) {
      long deleted = JsonTree.count(reply.object(), "deleted");
      result.put("deleted", deleted);
      clicks = Plural.of(deleted, "click");
    }
    String name = link.domain().map(host -> host + "/").orElse("") + link.code();
    results.print(result, "deleted " + clicks + " of " + name + api.locationSuffix());
    long imported = JsonTree.count(fields, "importedVisits");
    if (imported > 0) {
      results.note("The link's imported click total of " + Columns.grouped(imported) + " stays.");
    }
    if (fields.get("maxVisits") != null) {
      results.note("Earlier visits still count toward the link's visit limit.");
    }
  }

  /** For a previous code, the API would delete only the clicks from before the link's renaming. */
  private static void requireCurrentCode(LinkPath link, Map<String, @Nullable Object> fields)
      throws CommandException {
    String current = JsonTree.text(fields, "movedTo");
    if (!current.isEmpty()) {
      throw new CommandException(
          "%s is an alias or a previous code of %s; reset the clicks of that link instead"
              .formatted(link.code(), current));
    }
  }
}
