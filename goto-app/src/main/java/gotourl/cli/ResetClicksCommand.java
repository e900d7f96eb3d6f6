package gotourl.cli;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto reset-clicks LINK}: deletes all clicks of a link. */
final class ResetClicksCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return clientInfo(
        "reset-clicks LINK",
        "Permanently deletes all clicks of a link.",
        GetCommand.LINK,
        "This includes the clicks on its aliases and previous codes, and an alias stands for its"
            + " link. The link keeps working. An imported click total stays, and so do the visits"
            + " that have counted toward a visit limit.");
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    LinkPath link = LinkResolver.resolve(api, input.first());
    Map<String, List<String>> query = new LinkedHashMap<>();
    query.put("code", List.of(link.code()));
    link.domain().ifPresent(host -> query.put("domain", List.of(host)));
    HttpReply reply = api.delete("clicks" + ApiClient.query(query), "");

    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("shortCode", link.code());
    String clicks = "the clicks";
    // An API key without the scope "read" does not get the number.
    if (!reply.isEmpty()) {
      long deleted = JsonTree.count(reply.object(), "deleted");
      result.put("deleted", deleted);
      clicks = Plural.of(deleted, "click");
    }
    results.print(result, "deleted " + clicks + " of " + link.code() + api.locationSuffix());
  }
}
