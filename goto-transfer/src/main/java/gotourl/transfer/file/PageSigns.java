package gotourl.transfer.file;

import gotourl.transfer.file.JsonShape.Node;
import gotourl.transfer.file.table.ColumnName;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JsonToken;

/** Tells from the fields around a JSON list of links whether the file lacks some of its pages. */
final class PageSigns {

  /** The kinds of fields, by the end of their normalized path. */
  private enum Kind {
    UNRELATED(
        "(prev|click|visit|view|tag|quota|csrf|access|auth|api).*|(user|domain|folder)s?(count|total)"),
    MORE("(more|hasnext)(pages?|results|items|links|data)?|truncated|incomplete(results)?"),
    END("completed?|done|last|islastpage"),
    /** Without a word for paging, {@code nextId} is the counter for new links. */
    CURSOR(
        "cursor|token|after|continuation|next(page)?(url|uri|link|href|offset|key|marker)?"
            + "|(nextpage|(page|paging|pagination|pageinfo)next)(id|number)"),
    PAGES("pages(total)?|pages?count|lastpage|totalpage"),
    TOTAL("total(items|links|urls|results|records|rows|entries|elements|size)?|(?<!ac)count");

    private final Pattern path;

    Kind(String ending) {
      this.path = Pattern.compile("(" + ending + ")$");
    }
  }

  /** A field's highest number, or the number of pages on which it announces another page. */
  private record Sign(Kind kind, String name, Node page, long number) {}

  private final Map<Node, Sign> signs = new LinkedHashMap<>();
  private final Map<Node, Long> objects = new HashMap<>();
  private long links;
  private boolean hasLastPage;

  void countLink() {
    links++;
  }

  /** Reads a token that is not part of a link. */
  void take(JsonToken token, JsonShape.Walk in) {
    String name = in.name();
    if (token == JsonToken.START_OBJECT) {
      objects.merge(in.at(), 1L, Long::sum);
    } else if (name != null && token.isScalarValue() && token != JsonToken.VALUE_NULL) {
      var outer = in.in().streamReadContext().getParent();
      String parent = (outer.inArray() ? outer.getParent() : outer).currentName();
      String path = ColumnName.normalize(parent == null ? name : parent + name);
      for (Kind kind : Kind.values()) {
        if (kind.path.matcher(path).find()) {
          note(kind, name, JsonRows.value(token, in.at(), in.in()), in);
          return;
        }
      }
    }
  }

  private void note(Kind kind, String name, String value, JsonShape.Walk in) {
    long number = signs.containsKey(in.at()) ? signs.get(in.at()).number() : 0;
    if (kind == Kind.PAGES || kind == Kind.TOTAL) {
      number = Math.max(number, value.matches("\\d{1,18}") ? Long.parseLong(value) : 0);
    } else if (!value.isBlank() && SourceValue.isFalse(value) == (kind == Kind.END)) {
      number++;
    } else {
      hasLastPage |= (kind == Kind.MORE || kind == Kind.END) && value.matches("true|false");
    }
    signs.put(in.at(), new Sign(kind, name, in.page(), number));
  }

  private boolean showsMore(Sign sign) {
    long pages = objects.getOrDefault(sign.page(), 1L);
    return switch (sign.kind()) {
      case UNRELATED -> false;
      case MORE, END -> sign.number() >= pages;
      case CURSOR ->
          sign.number() >= pages
              && !hasLastPage
              && signs.values().stream().noneMatch(this::countsAllLinks);
      case PAGES -> sign.number() > pages;
      case TOTAL -> sign.number() > links;
    };
  }

  private boolean countsAllLinks(Sign sign) {
    return sign.kind() == Kind.TOTAL && sign.name().startsWith("total") && sign.number() == links;
  }

  Optional<Row> warning() {
    return signs.values().stream()
        .filter(this::showsMore)
        .findFirst()
        .map(sign ->
            new Row.Warning(
                new RowPosition(RowPosition.Unit.LINE, 1),
                "the field %s shows that this file is only part of a longer list; put all pages into one file"
                    .formatted(QuotedText.of(sign.name())),
                Code.PARTIAL_LIST.of(sign.name())));
  }
}
