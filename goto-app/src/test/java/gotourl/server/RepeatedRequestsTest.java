package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.config.Setting;
import gotourl.server.AssembledServer.Reply;
import gotourl.support.Eventually;
import gotourl.support.LoopbackSite;
import gotourl.support.SiteHabits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends repeated and simultaneous requests for one target through the three APIs that reuse links.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RepeatedRequestsTest {

  /** More links than either engine compares by their target alone. */
  private static final int MANY = 36;

  enum Api {
    NATIVE("/-/api/v1/links?reuse=true", "{'longUrl':'%s'%s}"),
    SHLINK("/rest/v3/short-urls", "{'findIfExists':true,'longUrl':'%s'%s}"),
    YOURLS("/yourls-api.php", "action=shorturl&format=json&signature=%3$s&url=%s%s");

    private final String path;
    private final String body;

    Api(String path, String body) {
      this.path = path;
      this.body = body;
    }
  }

  private final LoopbackSite site = SiteHabits.newSite();
  private final List<AssembledServer> servers = new ArrayList<>();
  private final Map<String, String> keys = new HashMap<>();
  private int targets;

  RepeatedRequestsTest() throws Exception {}

  /** Returns the store of each server. */
  List<String> stores() throws Exception {
    return List.of("embedded");
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    Map<Setting, String> settings =
        Map.of(
            Setting.SHLINK_API,
            "on",
            Setting.YOURLS_API,
            "on",
            Setting.OUTBOUND,
            "on",
            Setting.OUTBOUND_ALLOW,
            "127.0.0.1",
            Setting.CHECK_LINKS,
            "off");
    for (String store : stores()) {
      servers.add(
          new AssembledServer(directory.resolve("server" + servers.size()), store, settings));
    }
    addKey("reader", "'scopes':['create','read']");
    addKey("creator", "'scopes':['create']");
    addKey("tagged", "'scopes':['create','read'],'tags':['own']");
    addKey("once", "'scopes':['create','read'],'creationsPerHour':1");
  }

  private void addKey(String name, String fields) throws IOException {
    String key =
        field(
            "secret",
            servers.getFirst().api("POST", "secrets", "{'name':'%s',%s}".formatted(name, fields)));
    keys.put(name, key);
    Eventually.await(
        () -> servers.getLast().api("GET", "links", "Authorization: Bearer " + key, "").status(),
        status -> status != 401);
  }

  @AfterAll
  void stop() throws Exception {
    servers.forEach(AssembledServer::close);
    site.close();
  }

  /** The other links differ in the last column, and come both before and after the request. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NATIVE | reader  | ,'tags':['own']       | ,'tags':['p#']
          NATIVE | reader  | ,'title':'Own'        | ,'title':'Title #'
          NATIVE | reader  | ,'shortCode':'native' | ""
          NATIVE | creator | ""                    | ""
          SHLINK | reader  | ,'tags':['own']       | ,'forwardQuery':true,'tags':['p#']
          SHLINK | reader  | ,'title':'Title #'    | ,'maxVisits':1#
          SHLINK | reader  | ,'pathPrefix':'own-'  | ,'forwardQuery':true
          SHLINK | reader  | ,'customSlug':'slug'  | ""
          YOURLS | reader  | &title=Title#         | ,'cacheSeconds':1#
          YOURLS | reader  | &keyword=word&title=# | ""
          YOURLS | tagged  | ""                    | ,'tags':['p#']
          YOURLS | creator | ""                    | ""
          """)
  void allRepetitionsGetOneNewLink(Api api, String key, String fields, String others)
      throws Exception {
    String target = newTarget();
    List<String> earlier = createMany(target, others);

    List<String> answers = atOnce(6, i -> shorten(api, i, key, target, fields));
    createMany(target, others);

    assertThat(answers)
        .containsOnly(shorten(api, 7, key, target, fields))
        .doesNotContainAnyElementsOf(earlier);
  }

  @ParameterizedTest
  @EnumSource
  @Order(1) // The links of the other tests would fill the queue for titles.
  void aLinkGetsItsTitleAndIsStillReused(Api api) throws Exception {
    site.on("/" + api, LoopbackSite.html("<title>Fetched</title>"));
    String target = site.url("127.0.0.1", "/" + api);

    String shortUrl = shorten(api, 0, "reader", target, "");
    String path = "links" + shortUrl.substring(shortUrl.lastIndexOf('/'));
    Eventually.await(
        () -> servers.getLast().api("GET", path, "").text(), text -> text.contains("Fetched"));

    assertThat(shorten(api, 1, "reader", target, "")).isEqualTo(shortUrl);
  }

  @Test
  void aShlinkKeyWithoutTheReadScopeGetsNewLinks() throws Exception {
    String target = newTarget();
    assertThat(atOnce(3, i -> shorten(Api.SHLINK, i, "creator", target, "")))
        .doesNotHaveDuplicates();
  }

  @Test
  void theCompatibleApisFindALinkAfterTheQuotaIsUsedUp() throws Exception {
    String target = newTarget();
    String shortUrl = shorten(Api.YOURLS, 0, "once", target, "");

    assertThat(shorten(Api.YOURLS, 0, "once", target, "")).isEqualTo(shortUrl);
    assertThat(shorten(Api.SHLINK, 0, "once", target, ",'forwardQuery':false")).isEqualTo(shortUrl);
  }

  private String newTarget() {
    return site.url("127.0.0.1", "/page" + targets++);
  }

  private String shorten(Api api, int attempt, String keyName, String target, String fields)
      throws IOException {
    String key = keys.get(keyName);
    String headers =
        switch (api) {
          case NATIVE -> "Content-Type: application/json\r\nAuthorization: Bearer " + key;
          case SHLINK -> "Content-Type: application/json\r\nX-Api-Key: " + key;
          case YOURLS -> "Content-Type: application/x-www-form-urlencoded";
        };
    String body = api.body.formatted(target, fields.replace("#", "" + attempt), key);
    return field("shortUrl", servers.get(attempt % servers.size()).post(api.path, headers, body));
  }

  private List<String> createMany(String target, String fields) throws IOException {
    List<String> created = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      String body = Api.NATIVE.body.formatted(target, fields.replace("#", "" + i));
      created.add(field("shortUrl", servers.get(i % servers.size()).api("POST", "links", body)));
    }
    return created;
  }

  private interface Attempt {
    String send(int number) throws IOException;
  }

  private static List<String> atOnce(int count, Attempt attempt) throws Exception {
    List<Callable<String>> all =
        IntStream.range(0, count).<Callable<String>>mapToObj(i -> () -> attempt.send(i)).toList();
    List<String> answers = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> answer : clients.invokeAll(all)) {
        answers.add(answer.get());
      }
    }
    return answers;
  }

  private static String field(String name, Reply reply) {
    Matcher value = Pattern.compile("(?i)\"" + name + "\":\"([^\"]+)").matcher(reply.text());
    assertThat(reply.status() < 300 && value.find()).as(reply.text()).isTrue();
    return value.group(1).replace("\\/", "/");
  }
}
