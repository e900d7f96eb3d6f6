package gotourl.cli.client;

import gotourl.api.message.ApiResponse;
import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A complete response of the server. Its JSON is parsed only once. */
public final class HttpReply {

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

  private final int status;
  private final Map<String, List<String>> headers;
  private final byte[] body;
  private @Nullable Object json;

  /** Creates a response. The map of headers must ignore the case of its keys. */
  public HttpReply(int status, Map<String, List<String>> headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  public int status() {
    return status;
  }

  public byte[] body() {
    return body;
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8).strip();
  }

  /** Returns the header's value, or an empty string if it is missing. */
  public String header(String name) {
    return headers.getOrDefault(name, List.of("")).getFirst();
  }

  /** Returns the messages about side effects of the request. */
  public List<String> warnings() {
    return headers.getOrDefault(ApiResponse.WARNING, List.of()).stream()
        .flatMap(value -> QUOTED.matcher(value).results())
        .map(match -> match.group(1))
        .toList();
  }

  boolean isSuccessful() {
    return status >= 200 && status < 300;
  }

  public boolean isEmpty() {
    return body.length == 0;
  }

  /** Returns whether the response has this media type, ignoring parameters. */
  boolean hasContentType(String type) {
    return header("Content-Type").toLowerCase(Locale.ROOT).split(";", 2)[0].strip().equals(type);
  }

  /** Returns the problem type of an error response, or an empty string if there is none. */
  String problem() throws CommandException {
    return hasContentType(ErrorMapper.PROBLEM) ? JsonTree.text(object(), "type") : "";
  }

  public Map<String, @Nullable Object> object() throws CommandException {
    if (json == null) {
      json = JsonInput.parse(text());
    }
    if (json instanceof Map<?, ?> members) {
      return JsonTree.members(members);
    }
    throw new CommandException("the server's response is not a JSON object");
  }

  /** Returns the cursor of the next page, or an empty string if this is the last page. */
  public String next() throws CommandException {
    return JsonTree.text(object(), "next");
  }

  public List<Map<String, @Nullable Object>> list(String name) throws CommandException {
    return JsonTree.objects(object().get(name));
  }
}
