package gotourl.cli.compare;

import gotourl.cli.client.ApiClient;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkSettings;
import gotourl.link.ListRequest;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The rows whose URLs are compared. */
public interface LinkRows {

  /** The heap limit for a selection, which is enough for about 100,000 typical links. */
  int MAX_SELECTED_BYTES = 48 << 20;

  interface Visitor {
    void visit(Row row) throws CommandException;
  }

  void forEach(Visitor visitor) throws CommandException;

  /** Returns the link that a row describes, even if the row cannot be imported. */
  static Optional<SourceLink> linkOf(Row row) {
    return switch (row) {
      case Row.Read read -> Optional.of(read.link());
      case Row.Unreadable refused -> refused.link();
      default -> Optional.empty();
    };
  }

  static boolean showsPartialList(Row row) {
    return row instanceof Row.Warning warning && warning.diagnostic().code() == Code.PARTIAL_LIST;
  }

  /** Returns links, aliases and previous codes of one of Goto's domains, as rows with this host. */
  static LinkRows ofDomain(
      ApiClient api, String domain, String host, Predicate<Map<String, ?>> isWanted) {
    Map<String, List<String>> filters =
        Map.of(
            "domain", List.of(domain), "order", List.of("oldest"), "groupCodes", List.of("false"));
    return visitor -> {
      AtomicLong count = new AtomicLong();
      var _ =
          api.readPages(
              "links",
              "links",
              filters,
              ListRequest.MAX_LIMIT,
              Integer.MAX_VALUE,
              page -> {
                for (Map<String, ?> link : page.list("links")) {
                  if (isWanted.test(link)) {
                    RowPosition at =
                        new RowPosition(RowPosition.Unit.LINK, count.incrementAndGet());
                    visitor.visit(new Row.Read(at, link(link).withDomain(host)));
                  }
                }
              });
    };
  }

  private static SourceLink link(Map<String, ?> json) {
    long clicks =
        json.get("clicks") instanceof Map<?, ?> counts ? JsonTree.count(counts, "total") : 0;
    return SourceLink.of(JsonTree.text(json, "shortCode"), JsonTree.text(json, "longUrl"))
        .withVisits(clicks + JsonTree.count(json, "importedVisits"))
        .withSettings(
            LinkSettings.NONE
                .withEnabled(List.of("active", "moved").contains(JsonTree.text(json, "state")))
                .withMaxVisits((int) JsonTree.count(json, "maxVisits"))
                .withExtraPath(LinkSettings.ExtraPath.of(JsonTree.text(json, "extraPath")))
                .withTemplate(
                    Optional.ofNullable((String) json.get("template")).map(UrlTemplate::new)));
  }

  /** Reads all rows once, and keeps the links with the highest scores, highest first. */
  default LinkRows select(int count, ToLongFunction<SourceLink> score) throws CommandException {
    record Scored(long score, Row row, List<Row> warnings) {}
    Comparator<Scored> order = Comparator.comparingLong(Scored::score);
    PriorityQueue<Scored> best = new PriorityQueue<>(order);
    AtomicLong bytes = new AtomicLong();
    List<Row> selected = new ArrayList<>();
    List<Row> warnings = new ArrayList<>();
    forEach(row -> {
      if (showsPartialList(row) && selected.isEmpty()) {
        selected.add(row);
      } else if (row instanceof Row.Warning warning && warning.changesPaths()) {
        warnings.add(row);
      }
      Optional<SourceLink> link = linkOf(row);
      if (link.isPresent()) {
        best.add(new Scored(score.applyAsLong(link.get()), row, List.copyOf(warnings)));
        warnings.clear();
        bytes.addAndGet(
            row.footprint() - (best.size() > count ? best.remove().row.footprint() : 0));
      }
      if (bytes.get() > MAX_SELECTED_BYTES) {
        throw new CommandException(
            "the selected links do not fit into memory; select fewer, or compare all");
      }
    });
    for (Scored each : best.stream().sorted(order.reversed()).toList()) {
      selected.addAll(each.warnings);
      selected.add(each.row);
    }
    return visitor -> {
      for (Row row : selected) {
        visitor.visit(row);
      }
    };
  }
}
