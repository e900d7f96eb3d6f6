package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.click.ClickStore.Count;
import gotourl.compat.ListedLinks;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.TagStore.Tag;
import gotourl.link.TextFilter;
import gotourl.link.service.LinkWalk;
import gotourl.memory.Footprint;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, renames and deletes tags. A caller with limits sees the tags of the accessible links. */
record ShlinkTagsResource(ListResponses lists) {
  private static final String BY_NAME = "tag";
  private static final String BY_LINKS = "shortUrlsCount";
  private static final List<String> ORDERS = List.of(BY_NAME, BY_LINKS, "visits", "nonBotVisits");

  /** The heap that a request needs for each tag, to count and sort it. */
  private static final int TAG_BYTES = 5 * Footprint.OBJECT;

  @Nullable ApiResponse list(ShlinkCall call) throws ApiException, IOException {
    ShlinkQuery.Ordering order = order(call, List.of(BY_NAME));
    return send(
        call,
        () -> {
          List<Tag> tags = matching(call, call.tags().ofLinks(call::watch));
          return Listing.of(
              order.isDescending() ? tags.reversed() : tags, tag -> tag.name().text());
        });
  }

  @Nullable ApiResponse statistics(ShlinkCall call) throws ApiException, IOException {
    ShlinkQuery.Ordering order = order(call, ORDERS);
    return send(call, () -> statistics(call, order));
  }

  private static Listing statistics(ShlinkCall call, ShlinkQuery.Ordering order)
      throws ApiException {
    Optional<Function<TagName, Count>> aggregates = call.services().visibleClicks().tagTotals();
    Map<TagName, Count> sums = new HashMap<>();
    List<Tag> tags =
        aggregates.isPresent()
            ? matching(call, call.tags().list(true, call::watch).tags())
            : addUp(call, matching(call, call.tags().ofLinks(call::watch)), sums);
    Function<Tag, Count> visits =
        tag -> sums.computeIfAbsent(tag.name(), aggregates.orElse(_ -> Count.NONE));
    Comparator<Tag> ascending =
        switch (order.field()) {
          case BY_NAME -> Comparator.comparing(Tag::name, TagName.ORDER);
          case BY_LINKS -> Comparator.comparingLong(Tag::links);
          case "visits" -> Comparator.comparingLong(tag -> visits.apply(tag).total());
          default -> Comparator.comparingLong(tag -> visits.apply(tag).people());
        };
    return Listing.of(
        tags.stream().sorted(order.isDescending() ? ascending.reversed() : ascending).toList(),
        tag ->
            object(
                "tag", tag.name().text(),
                "shortUrlsCount", tag.links(),
                "visitsSummary", ShlinkJson.visitsSummary(visits.apply(tag))));
  }

  private static ShlinkQuery.Ordering order(ShlinkCall call, List<String> fields)
      throws ApiException {
    return call.query().ordering(fields).orElse(new ShlinkQuery.Ordering(BY_NAME, false));
  }

  private @Nullable ApiResponse send(ShlinkCall call, Listing.Source source)
      throws ApiException, IOException {
    int bytes = call.services().links().tags().all().size() * TAG_BYTES;
    return lists.send(call, "tags", Paging.of(call.query(), Paging.ALL), bytes, source);
  }

  /** Returns the tags that contain the search term. */
  private static List<Tag> matching(ShlinkCall call, List<Tag> tags) throws ApiException {
    String term = TextFilter.normalize(call.query().text("searchTerm").orElse(""));
    return tags.stream().filter(tag -> tag.name().folded().contains(term)).toList();
  }

  /** Returns the tags with their numbers of listed links, and adds their visits to {@code sums}. */
  private static List<Tag> addUp(ShlinkCall call, List<Tag> tags, Map<TagName, Count> sums)
      throws ApiException {
    if (tags.isEmpty()) {
      return tags;
    }
    Map<TagName, Long> links = new HashMap<>();
    BiPredicate<SearchRow, Count> add =
        (link, visits) -> {
          for (TagName tag : link.tags()) {
            links.merge(tag, 1L, Long::sum);
            sums.merge(tag, visits, Count::plus);
          }
          return true;
        };
    LinkWalk walk = call.links().walkWithVisits(ListedLinks.FILTER, add).newestFirst();
    LinkSearch.finish(call, walk, () -> {});
    return tags.stream()
        .map(tag -> new Tag(tag.name(), links.getOrDefault(tag.name(), 0L)))
        .toList();
  }

  static ApiResponse rename(ShlinkCall call) throws ApiException {
    ShlinkBody body = call.body();
    String oldName = body.requiredText("oldName");
    String newName = body.requiredText("newName");
    NativeReply reply = change(call, "PATCH", oldName, object("name", newName));
    if (reply.is(Problem.NOT_FOUND)) {
      throw notFound(oldName);
    }
    if (reply.is(Problem.TAG_TAKEN) || reply.is(Problem.TAG_IN_USE)) {
      throw ShlinkProblem.TAG_CONFLICT.exception(
          reply.detail(), object("oldName", oldName, "newName", newName));
    }
    if (!reply.fieldErrors().isEmpty()) {
      throw ShlinkProblem.invalid(
          "newName", JsonTree.text(reply.fieldErrors().getFirst(), "reason"));
    }
    var _ = reply.orThrow();
    return ShlinkJson.noContent();
  }

  static ApiResponse delete(ShlinkCall call) throws ApiException {
    for (String tag : call.query().list("tags")) {
      NativeReply reply = change(call, "DELETE", tag, null);
      if (!reply.is(Problem.NOT_FOUND)) {
        var _ = reply.orThrow();
      }
    }
    return ShlinkJson.noContent();
  }

  /**
   * Changes a tag. The native API tells a caller who may not do so that the tag is missing, which
   * would make a refused deletion look like a success.
   */
  private static NativeReply change(
      ShlinkCall call, String method, String tag, @Nullable Object body) throws ApiException {
    NativeReply reply = call.send(method, List.of("tags", tag), body);
    boolean mayChange = call.client().access().tags().mayChange();
    if (reply.is(Problem.FORBIDDEN) || (reply.is(Problem.NOT_FOUND) && !mayChange)) {
      throw ShlinkProblem.FORBIDDEN_TAG_OPERATION.exception(
          "Only an API key that can change all links may rename or delete tags.");
    }
    return reply;
  }

  static ApiException notFound(String tag) {
    return ShlinkProblem.TAG_NOT_FOUND.exception(
        "There is no tag named \"" + tag + "\".", object("tag", tag));
  }
}
