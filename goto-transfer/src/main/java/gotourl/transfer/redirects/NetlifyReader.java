package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.ConfigLines.Line;
import gotourl.transfer.redirects.Redirect.Syntax;
import gotourl.transfer.redirects.RedirectSource.RuleReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the {@code _redirects} file of Netlify, Cloudflare Pages and GitLab Pages:
 *
 * <pre>
 *   SOURCE [PARAMETER=VALUE ...] TARGET [STATUS[!]] [CONDITION=VALUE ...]
 * </pre>
 *
 * The default status is 301 on Netlify but 302 on Cloudflare, and the file does not say which host
 * it is for. The {@code !} lets a rule win over a static file, which makes no difference to Goto.
 */
final class NetlifyReader implements RuleReader {

  private static final Pattern SPACE = Pattern.compile("[\\s\\h]+");
  private static final Pattern STATUS = Pattern.compile("[1-5]\\d\\d!?");
  private static final Pattern PARAMETER = Pattern.compile("[^/:=]+=.*");

  /** Matches the start of a rule. A source that ends with a separator belongs to CSV or YAML. */
  private static final Pattern RULE =
      Pattern.compile(
          "(?i)(?:/|https?://)\\S*+(?<![,;|:])(?:\\h++[^\\s/:=]++=\\S*+){0,9}"
              + "\\h++(?:/|https?://)\\S*+(?:$|\\h++(?:#|\\d{3}!?(?:\\h|$)|\\w+=))");

  private final ConfigLines lines;
  private final boolean forwardsQueries;
  private final FileNotes notes = new FileNotes();

  NetlifyReader(InputStream in, boolean forwardsQueries) {
    this.lines = new ConfigLines(in);
    this.forwardsQueries = forwardsQueries;
  }

  static boolean recognizes(List<String> lines) {
    long rules = lines.stream().filter(line -> RULE.matcher(line).lookingAt()).count();
    return rules > 0 && 2 * rules >= lines.size();
  }

  @Override
  public boolean read(RedirectRows rows) throws IOException {
    Line line = lines.next();
    if (line == null) {
      return false;
    }
    List<String> words =
        SPACE.splitAsStream(line.text()).takeWhile(word -> !word.startsWith("#")).toList();
    try {
      line.requireIntact();
      Redirect rule = parse(words);
      notes.checkStatus(line.position(), rule, rows);
      rows.add(line.position(), forwardsQueries ? rule.withUsualQueryForwarding() : rule);
    } catch (InvalidRowException reason) {
      rows.refuse(line.position(), words.isEmpty() ? "" : words.getFirst(), reason);
    }
    return true;
  }

  private static Redirect parse(List<String> words) throws InvalidRowException {
    if (words.size() < 2) {
      throw new InvalidRowException("the destination is missing", Code.MISSING_URL.of());
    }
    String source = words.getFirst();
    if (words.size() > 2 && PARAMETER.matcher(words.get(1)).matches()) {
      throw Refusals.sourceQuery(source + " " + words.get(1));
    }
    List<String> options = words.subList(2, words.size());
    int status = LinkSettings.DEFAULT_STATUS;
    if (!options.isEmpty() && STATUS.matcher(options.getFirst()).matches()) {
      status = Integer.parseInt(options.getFirst().replace("!", ""));
      options = options.subList(1, options.size());
    }
    if (options.isEmpty()) {
      return new Redirect(source, Syntax.SPLAT, words.get(1)).withStatus(status);
    }
    String extra = String.join(" ", options);
    throw PARAMETER.matcher(options.getFirst()).matches()
        ? Refusals.condition(extra)
        : new InvalidRowException(
            "unexpected "
                + QuotedText.of(extra)
                + " after the destination; write spaces in URLs as %20",
            Code.INVALID_VALUE.of(extra));
  }
}
