package gotourl.support;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The API of a Goto server, as far as statistics of clicks go. It answers each question with the
 * same text, and finds no other thing.
 */
public final class FakeStatistics extends FakeApi {

  private static final String PROBLEM = "application/problem+json";

  @SuppressWarnings("InlineFormatString") // Too long for where it is used.
  private static final String NOT_FOUND =
      "{\"type\":\"urn:goto:problem:not-found\",\"title\":\"Not found\",\"status\":404,\"detail\":\"%s\"}";

  /** What the server says to a secret that may not see something, and of what it does not know. */
  public static final String NOTHING_HERE = "There is nothing here, or nothing for this secret.";

  private final Map<String, String> answers;

  private final Set<String> unknownBreakdowns = ConcurrentHashMap.newKeySet();

  private FakeStatistics(String secret, Map<String, String> answers) {
    super("/-/api/v1", "Authorization", "Bearer " + secret);
    this.answers = answers;
  }

  /**
   * @param answers JSON objects by path, such as {@code /stats}; what is no object is the detail of
   *     a 404
   */
  public static FakeStatistics start(String secret, Map<String, String> answers) {
    FakeStatistics server = new FakeStatistics(secret, answers);
    server.begin();
    return server;
  }

  /** The address of the server, as {@code -server} takes it. */
  public String url() {
    return base().resolve("/").toString().replaceFirst("/$", "");
  }

  /** Rejects requests for this breakdown, as an older server does. */
  public FakeStatistics withoutBreakdown(String name) {
    unknownBreakdowns.add(name);
    return this;
  }

  @Override
  protected Reply answer(String relative, Map<String, String> query) {
    if (unknownBreakdowns.stream().anyMatch(query.getOrDefault("by", "")::contains)) {
      return new Reply(400, PROBLEM, "{\"type\":\"urn:goto:problem:invalid\",\"status\":400}");
    }
    String answer = answers.getOrDefault(relative, NOTHING_HERE);
    return answer.startsWith("{")
        ? Reply.json(answer)
        : new Reply(404, PROBLEM, NOT_FOUND.formatted(answer));
  }
}
