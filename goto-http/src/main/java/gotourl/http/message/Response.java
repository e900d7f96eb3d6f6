package gotourl.http.message;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A complete response, except for the headers that the connection adds (Date, Connection).
 * Immutable, so that constant responses are created once and written many times. Each version of
 * HTTP encodes the same fields in its own way:
 *
 * <pre>
 * head    HTTP/1: status line, header lines, each with its CRLF; Content-Length always last
 * block   HTTP/2: the same as a {@link HpackBlock}
 * body    may be empty; left out for HEAD and 304
 * </pre>
 *
 * Header values must be ASCII without control characters. Whatever comes from a request must be
 * escaped before it gets here.
 */
public final class Response implements HandlerResult.Now {

  public static final String PLAIN = "text/plain; charset=utf-8";
  public static final String HTML = "text/html; charset=utf-8";

  private static final Header NO_SNIFFING = new Header("X-Content-Type-Options", "nosniff");
  private static final List<Header> PLAIN_FIELDS = typeFields(PLAIN);

  /**
   * The initial buffer size for the status line and headers. It is enough for the redirect of a
   * link with custom settings.
   */
  private static final int HEAD_CHARS_USUAL = 256;

  private final Status status;
  private final List<Header> fields;
  private final byte[] body;
  private final boolean last;

  /** Whether the body is streamed separately instead of being stored in this object. */
  private final boolean streamed;

  private final @Nullable ClickedLink clicked;
  private final Encoded encoded;

  /**
   * The encoded status and headers. They are created lazily, because most Response objects are only
   * intermediate copies that are never sent. Two event loops may race to create them, but both
   * produce the same bytes.
   */
  private static final class Encoded {
    private volatile byte @Nullable [] head;
    private volatile byte @Nullable [] block;
  }

  private Response(Status status, List<Header> fields, byte[] body) {
    this(status, fields, body, false, false, null, new Encoded());
  }

  private Response(
      Status status,
      List<Header> fields,
      byte[] body,
      boolean last,
      boolean streamed,
      @Nullable ClickedLink clicked,
      Encoded encoded) {
    this.status = status;
    this.fields = fields;
    this.body = body;
    this.last = last;
    this.streamed = streamed;
    this.clicked = clicked;
    this.encoded = encoded;
  }

  public static Response of(Status status, String contentType, byte[] body) {
    return new Response(status, typeFields(contentType), body);
  }

  /** Creates a response. The fields must include Content-Type if there is a body. */
  public static Response of(Status status, List<Header> fields, byte[] body) {
    return new Response(status, body.length == 0 ? fields : plus(fields, NO_SNIFFING), body);
  }

  public static Response plain(Status status, String text) {
    return new Response(status, PLAIN_FIELDS, text.getBytes(UTF_8));
  }

  private static List<Header> typeFields(String contentType) {
    return List.of(new Header("Content-Type", contentType), NO_SNIFFING);
  }

  public static Response empty(Status status) {
    return new Response(status, List.of(), new byte[0]);
  }

  /** Returns a temporary redirect that must not be cached. */
  public static Response redirectTo(String target) {
    return empty(Status.FOUND).with("Location", target).with("Cache-Control", "no-store");
  }

  public Response with(String name, String value) {
    List<Header> more = plus(fields, new Header(name, value));
    return new Response(status, more, body, last, streamed, clicked, new Encoded());
  }

  /** Returns a copy in which this is the only value of the header. */
  public Response replacing(String name, String value) {
    List<Header> others = fields.stream().filter(field -> !field.name().equals(name)).toList();
    return new Response(status, others, body, last, streamed, clicked, encoded).with(name, value);
  }

  private static List<Header> plus(List<Header> fields, Header one) {
    List<Header> more = new ArrayList<>(fields.size() + 1);
    more.addAll(fields);
    more.add(one);
    return more;
  }

  /**
   * Returns a copy that closes the connection after it is sent. With HTTP/2, only the stream is
   * closed.
   */
  public Response closing() {
    return new Response(status, fields, body, true, streamed, clicked, encoded);
  }

  /** Returns a copy that counts as a click on this link. */
  public Response clicked(ClickedLink link) {
    return new Response(status, fields, body, last, streamed, link, encoded);
  }

  /** Returns a copy that serves as the head of a streamed response. */
  public Response streamed() {
    return new Response(
        status, plus(fields, NO_SNIFFING), body, last, true, clicked, new Encoded());
  }

  public Status status() {
    return status;
  }

  public Optional<String> header(String name) {
    return fields.stream()
        .filter(field -> field.name().equals(name))
        .map(Header::value)
        .findFirst();
  }

  public boolean last() {
    return last;
  }

  @Override
  public @Nullable ClickedLink clicked() {
    return clicked;
  }

  /** Returns the body, which the caller must not modify. */
  public byte[] body() {
    return body;
  }

  public String text() {
    return new String(body, UTF_8);
  }

  public void writeHead(ByteBuf out) {
    byte[] made = encoded.head;
    if (made == null) {
      StringBuilder lines = new StringBuilder(HEAD_CHARS_USUAL).append(status.line());
      for (Header field : fields) {
        lines.append(field.name()).append(": ").append(field.value()).append("\r\n");
      }
      if (hasContentLength()) {
        lines.append("Content-Length: ").append(body.length).append("\r\n");
      }
      made = lines.toString().getBytes(US_ASCII);
      encoded.head = made;
    }
    out.writeBytes(made);
  }

  public void writeBlock(ByteBuf out) {
    byte[] made = encoded.block;
    if (made == null) {
      made = HpackBlock.of(status, allFields());
      encoded.block = made;
    }
    out.writeBytes(made);
  }

  private List<Header> allFields() {
    return hasContentLength()
        ? plus(fields, new Header("Content-Length", Integer.toString(body.length)))
        : fields;
  }

  private boolean hasContentLength() {
    return !streamed && status != Status.NOT_MODIFIED && status != Status.NO_CONTENT;
  }
}
