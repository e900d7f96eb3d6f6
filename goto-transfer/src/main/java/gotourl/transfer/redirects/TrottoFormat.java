package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.Redirect.Syntax;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The list of links that Trotto's API returns. */
public final class TrottoFormat implements RuleFormat.Json {

  private static final Set<String> FIELDS =
      Set.of(
          "id",
          "namespace",
          "shortpath",
          "destination_url",
          "created",
          "visits_count",
          "unlisted",
          "owner");

  private static final RuleLayout LAYOUT =
      new RuleLayout(Set.of(), FIELDS, Precedence.LONGEST_MATCH, List.of("shortpath"));

  private static final String DEFAULT_NAMESPACE = "go";
  private static final int STATUS = 302;

  private final Predicate<String> isColumn;

  /** The predicate tests whether the reader of plain tables knows a field. */
  public TrottoFormat(Predicate<String> isColumn) {
    this.isColumn = isColumn;
  }

  @Override
  public boolean recognizes(Object outline) {
    Object links = outline instanceof List<?> ? outline : List.of(outline);
    return JsonOutline.hasItemWith(links, "shortpath", "destination_url")
        && JsonOutline.fieldNames(links)
            .noneMatch(name -> !FIELDS.contains(name) && isColumn.test(name));
  }

  @Override
  public RuleLayout layout() {
    return LAYOUT;
  }

  @Override
  public void read(RuleObject rule, RedirectRows rows) throws InvalidRowException {
    JsonMembers fields = rule.fields();
    String keyword = fields.text("shortpath");
    String namespace = fields.text("namespace");
    if (!keyword.isEmpty() && !namespace.isEmpty() && !namespace.equals(DEFAULT_NAMESPACE)) {
      keyword = namespace + "/" + keyword; // Trotto serves other namespaces under this path too.
      warn(rule, "the namespace " + QuotedText.of(namespace) + " became part of the code", rows);
    }
    if (fields.isSet("unlisted")) {
      warn(rule, "the link is unlisted in Trotto, but Goto lists it like any other link", rows);
    }
    Redirect redirect =
        new Redirect(keyword, Syntax.LITERAL, fields.text("destination_url"), STATUS, false);
    SourceLink details = rule.withCreated(SourceLink.ofRule(), "created", keyword, rows);
    details = rule.withOwner(details, "owner", keyword, rows);
    rows.add(
        rule.position(),
        KeywordPattern.isPattern(keyword, redirect.target())
            ? KeywordPattern.translate(redirect)
            : redirect,
        rule.withVisits(details, "visits_count", keyword, rows));
  }

  private void warn(RuleObject rule, String message, RedirectRows rows) {
    rows.warn(rule.position(), source(rule), message, Diagnostic.NONE);
  }
}
