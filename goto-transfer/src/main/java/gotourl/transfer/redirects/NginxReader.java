package gotourl.transfer.redirects;

import gotourl.memory.SpooledOutput;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.redirects.NginxParser.Directive;
import gotourl.transfer.redirects.RedirectSource.RuleReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads an nginx configuration, or a file of map entries that one includes. What a map means is
 * only known from the directives after it, so the file is read twice, the second time from a copy.
 */
final class NginxReader implements RuleReader {

  /** The size limit of the copy, which is more than nginx could load. */
  private static final long MAX_BYTES = 1L << 31;

  private static final Pattern RULE =
      Pattern.compile(
          "map\\h+\\S+\\h+\\$\\w+|location\\h[^{]*\\{|rewrite\\h+\\S+\\h+\\S|return\\h+30\\d\\h"
              + "|[\"']?[/~][^\\s,;]*\\h+[^\\s;]+\\h*;");

  private static final Pattern DELIMITER_AT_END = Pattern.compile("[;{}]\\h*+(?:#|$)");

  private final InputStream in;
  private final SpooledOutput copy = new SpooledOutput();
  private final NginxRules rules = new NginxRules();
  private final NginxExportRules exported = new NginxExportRules();
  private @Nullable NginxParser parser;

  NginxReader(InputStream in) {
    this.in = in;
  }

  static boolean recognizes(List<String> lines) {
    long delimited = lines.stream().filter(line -> DELIMITER_AT_END.matcher(line).find()).count();
    return 2 * delimited >= lines.size()
        && lines.stream().anyMatch(line -> RULE.matcher(line).lookingAt());
  }

  @Override
  public boolean read(RedirectRows rows) throws IOException {
    if (parser == null) {
      parser = survey();
    }
    Directive directive = parser.next();
    if (directive == null) {
      rules.end(rows);
      return false;
    }
    try {
      InvalidRowException damage = directive.damage();
      if (damage != null) {
        throw damage;
      }
      if (exported.isExport()) {
        exported.read(directive, rows);
      } else {
        rules.read(directive, rows);
      }
    } catch (InvalidRowException reason) {
      rows.refuse(directive.position(), rules.source(directive), reason);
    }
    return true;
  }

  /** Makes the first pass, and returns the parser for the second. */
  private NginxParser survey() throws IOException {
    NginxParser first = new NginxParser(new CopyingStream());
    for (Directive directive = first.next(); directive != null; directive = first.next()) {
      rules.survey(directive);
      exported.survey(directive);
    }
    return new NginxParser(copy.read());
  }

  @Override
  public void close() throws IOException {
    copy.close();
  }

  /** Copies the blocks that {@link ConfigLines} reads. */
  private final class CopyingStream extends FilterInputStream {

    CopyingStream() {
      super(NginxReader.this.in);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = super.read(bytes, from, length);
      copy.write(bytes, from, Math.max(0, count));
      copy.requireRoom();
      if (copy.size() > MAX_BYTES) {
        throw new IOException("the file is larger than " + (MAX_BYTES >> 30) + " GiB");
      }
      return count;
    }
  }
}
