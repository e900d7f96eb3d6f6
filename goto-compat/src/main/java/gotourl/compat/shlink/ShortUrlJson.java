package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.Api.Services;
import gotourl.click.ClickStore.Count;
import gotourl.compat.ListedLinks;
import gotourl.json.JsonTree;
import gotourl.link.Link;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkValues;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts links to Shlink's short URL objects. */
final class ShortUrlJson {
  private static final Map<String, LinkField> ATTRIBUTES =
      LinkField.ALL.stream().collect(Collectors.toMap(LinkField::label, each -> each));

  private ShortUrlJson() {}

  /** Converts a link from a response of the native API. */
  static Map<String, @Nullable Object> of(Map<String, @Nullable Object> link) {
    Map<?, ?> clicks = (Map<?, ?>) Objects.requireNonNull(link.get("clicks"));
    Count visits = new Count(JsonTree.count(clicks, "total"), JsonTree.count(clicks, "bots"));
    return shortUrl(
        link::get,
        ListedLinks.withImported(visits, JsonTree.count(link, "importedVisits")),
        !JsonTree.objects(link.get("rules")).isEmpty());
  }

  /** Converts stored links, one at a time. */
  static Stream<Map<String, @Nullable Object>> of(List<Link> links, Services services) {
    LinkValues values = new LinkValues(services.urls(), services.links().states());
    Function<Link, Count> visits = new ListedLinks(services).visits(links);
    return links.stream()
        .map(link ->
            shortUrl(
                name -> values.get(Objects.requireNonNull(ATTRIBUTES.get(name)), link),
                visits.apply(link),
                !link.settings().rules().isEmpty()));
  }

  private static Map<String, @Nullable Object> shortUrl(
      Function<String, @Nullable Object> field, Count visits, boolean hasRules) {
    Object meta =
        object(
            "validSince", time(field.apply("validSince")),
            "validUntil", time(field.apply("validUntil")),
            "maxVisits", field.apply("maxVisits"));
    return object(
        "shortUrl", field.apply("shortUrl"),
        "shortCode", field.apply("shortCode"),
        "longUrl", field.apply("longUrl"),
        "dateCreated", time(field.apply("createdAt")),
        "tags", field.apply("tags"),
        "meta", meta,
        "domain", field.apply("domain"),
        "title", field.apply("title"),
        "crawlable", field.apply("crawlable"),
        "forwardQuery", field.apply("forwardQuery"),
        "visitsSummary", ShlinkJson.visitsSummary(visits),
        "hasRedirectRules", hasRules);
  }

  private static @Nullable String time(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Instant time -> ShlinkJson.time(time);
      default -> ShlinkJson.time(Instant.parse(value.toString()));
    };
  }
}
