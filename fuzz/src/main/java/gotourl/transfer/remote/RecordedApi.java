package gotourl.transfer.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.Source;
import gotourl.transfer.remote.RemoteAttempt.Done;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Answers the requests of a remote import without a server. Each line of the recording has a part
 * of a path, a space and a response, and is used once.
 */
public final class RecordedApi extends RemoteApiClient {
  public static final String SHLINK =
      """
      /domains {"domains":{"defaultRedirects":{"baseUrlRedirect":"https://t.test/{DOMAIN}"},\
      "data":[{"domain":"s.test:80","isDefault":false,"redirects":{"regular404Redirect":"/",\
      "invalidShortUrlRedirect":"https://t.test/{ORIGINAL_PATH}?p={ORIGINAL_PATH}"}}]}}
      urls? {"shortUrls":{"pagination":{"totalItems":1,"itemsPerPage":2},"data":[{"shortCode":"a",\
      "longUrl":"https://t.test/","domain":"s.test","dateCreated":"2024-01-02T03:04:05+01:00",\
      "tags":["x"],"visitsSummary":{"total":1},"meta":{"maxVisits":5,"validUntil":"2030-01-01"}}]}}
      rules {"redirectRules":[{"longUrl":"https://t.test/r","conditions":[\
      {"type":"ip-address","matchValue":"192.0.*.*"},{"type":"language","matchValue":"en_US"},\
      {"type":"ip-address","matchValue":"192.0.2.9/24"},{"type":"device","matchValue":"ios"},\
      {"type":"query-param","matchKey":"q","matchValue":"1"},\
      {"type":"after-date","matchValue":"2024-01-01"}]}]}
      visits {"visits":{"pagination":{"totalItems":1},"data":[{"date":"2024-01-03T00:00:00Z",\
      "referer":"https://r.test/p","userAgent":"Firefox/1","visitLocation":{"countryCode":"DE"},\
      "type":"regular_404","visitedUrl":"https://s.test/a?utm_source=b%20c"}]}}
      """;

  public static final String KUTT =
      """
      /domains {"total":1,"data":[{"address":"s.test","homepage":"https://t.test/"}]}
      /users {"domains":[{"address":"u.test"}]}
      /links {"total":1,"data":[]}
      /links {"total":1,"data":[{"id":"1","address":"a","target":"https://t.test/%","banned":0,\
      "domain":"s.test","password":false,"visit_count":"1,234","expire_in":"2030-01-01 00:00:00"}]}
      """;

  private final List<String> lines;

  public RecordedApi(byte[] recording) {
    super(new RemoteEndpoint("Product", "", "Key", "the-key"), Optional.empty(), _ -> {});
    lines = new ArrayList<>(new String(recording, UTF_8).lines().toList());
  }

  public Source source(RemoteProduct product) {
    return switch (product) {
      case SHLINK -> new ShlinkSource(this, true);
      case KUTT -> new KuttSource(this);
    };
  }

  @Override
  Done fetch(String path) throws IOException {
    for (int i = 0; i < lines.size(); i++) {
      String[] parts = lines.get(i).split(" ", 2);
      if (parts.length == 2 && path.contains(parts[0])) {
        lines.remove(i);
        try {
          return new Done.Success(JsonMembers.parse(parts[1].getBytes(UTF_8)));
        } catch (InvalidRowException | StreamConstraintsException e) {
          throw new IOException("the response is invalid", e);
        }
      }
    }
    return new Done.Refused(RemoteAttempt.NOT_FOUND);
  }
}
