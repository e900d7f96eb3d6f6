package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.compat.NativeReply;
import gotourl.link.Link;
import gotourl.link.TagName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists, reads, edits and deletes short URLs. */
record ShortUrlsResource(ListResponses lists) {
  private static final int DEFAULT_PAGE_SIZE = 10;

  @Nullable ApiResponse list(ShlinkCall call) throws ApiException, IOException {
    Paging paging = Paging.of(call.query(), DEFAULT_PAGE_SIZE);
    LinkSearch search = LinkSearch.of(call);
    ShlinkQuery.Ordering order =
        call.query().ordering(SortField.LABELS).orElse(LinkListing.NEWEST_FIRST);
    return lists.send(
        call, "shortUrls", paging, 0, () -> LinkListing.open(call, search, order, paging));
  }

  static ApiResponse show(ShlinkCall call) throws ApiException {
    return ShlinkJson.ok(ShortUrlJson.of(ShortUrlName.of(call).read(call).json()));
  }

  static ApiResponse edit(ShlinkCall call) throws ApiException {
    ShortUrlName name = ShortUrlName.of(call);
    Link link = name.toChange(call);
    List<String> tags = link.metadata().tags().names().stream().map(TagName::text).toList();
    var fields = ShortUrlFields.read(call, call.body(), tags);
    NativeReply edited = name.check(name.send(call, "PATCH", Map.of(), fields));
    return edited.status() == 204
        ? ShlinkJson.noContent()
        : ShlinkJson.ok(ShortUrlJson.of(edited.json()));
  }

  static ApiResponse delete(ShlinkCall call) throws ApiException {
    ShortUrlName name = ShortUrlName.of(call);
    var _ = name.toChange(call);
    var _ = name.check(name.send(call, "DELETE", Map.of(), null));
    return ShlinkJson.noContent();
  }
}
