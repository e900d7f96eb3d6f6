package gotourl.cli.links;

import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code goto edit -} and {@code goto rm -}: applies the same change to the link on each line.
 *
 * @param change the fields to send for each link
 * @param done the past participle to print before each short code, such as "edited"
 */
record ChangeWork(LinkResolver.Running names, Map<String, @Nullable Object> change, String done)
    implements BulkEdit.Work {

  @Override
  public String path() {
    return "changes";
  }

  @Override
  public String row(String line) throws CommandException {
    LinkPath link = names.resolve(line);
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("shortCode", link.code());
    link.domain().ifPresent(domain -> row.put("domain", domain));
    row.putAll(change);
    return JsonTree.write(row);
  }

  @Override
  public String format(Map<String, @Nullable Object> result) {
    return done + " " + JsonTree.text(result, "shortCode");
  }
}
