package gotourl.http.handler;

import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A visitor page with fixed content. It is rendered once per language, on first use, so that a
 * flood of requests for unknown codes stays cheap.
 */
final class PreparedPage {

  private final Page page;
  private final Status status;
  private final Map<String, String> values;
  private final Map<PageLanguage, Response> responses = new ConcurrentHashMap<>();

  PreparedPage(Page page, Status status, Map<String, String> values) {
    this.page = page;
    this.status = status;
    this.values = values;
  }

  Response answer(Request request) {
    PageLanguage language = PageLanguage.of(request);
    Response response = responses.get(language);
    if (response == null) {
      response = page.translated(language, status, values);
      responses.put(language, response);
    }
    return response;
  }
}
