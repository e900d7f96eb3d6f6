package gotourl.support;

import java.util.Map;

/**
 * A fake Goto server for statistics. It has a fixed response for each path, and returns 404 for all
 * others.
 */
public final class FakeStatistics extends FakeApi {

  private static final String PROBLEM = "application/problem+json";

  @SuppressWarnings("InlineFormatString") // The template is too long to inline.
  private static final String NOT_FOUND =
      "{\"type\":\"urn:goto:problem:not-found\",\"title\":\"Not found\",\"status\":404,\"detail\":\"%s\"}";

  /** The server's message for a resource that does not exist, or that the API key may not see. */
  public static final String NOTHING_HERE = "There is nothing here, or nothing for this API key.";

  private final Map<String, String> answers;

  private FakeStatistics(String secret, Map<String, String> answers) {
    super("/-/api/v1", "Authorization", "Bearer " + secret);
    this.answers = answers;
  }

  /**
   * Starts a server.
   *
   * @param answers the JSON object for each path, such as {@code /stats}. Any other text becomes
   *     the detail of a 404 response. An object that starts with a status is a problem.
   */
  public static FakeStatistics start(String secret, Map<String, String> answers) {
    FakeStatistics server = new FakeStatistics(secret, answers);
    server.begin();
    return server;
  }

  /** Returns the value for {@code -server}. */
  public String url() {
    return base().resolve("/").toString().replaceFirst("/$", "");
  }

  @Override
  protected Reply answer(String relative, Map<String, String> query) {
    String answer = answers.getOrDefault(relative, NOTHING_HERE);
    if (answer.startsWith("{\"status\":")) {
      return new Reply(Integer.parseInt(answer.split("[:,}]", 3)[1]), PROBLEM, answer);
    }
    return answer.startsWith("{")
        ? Reply.json(answer)
        : new Reply(404, PROBLEM, NOT_FOUND.formatted(answer));
  }
}
