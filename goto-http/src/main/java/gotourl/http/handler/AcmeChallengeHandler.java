package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Responds to ACME http-01 challenges (RFC 8555, section 8.3) for any host. The responses come from
 * the server's own orders, or from files that another ACME client writes to a webroot directory.
 * Thread-safe.
 */
public final class AcmeChallengeHandler {

  private static final Logger LOG = System.getLogger(AcmeChallengeHandler.class.getName());

  private static final String PATH = ".well-known/acme-challenge/";

  /** The syntax of tokens, which rules out path traversal. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{1,255}");

  /** The maximum size of a challenge response file, which contains only a token and a hash. */
  private static final int MAX_FILE_BYTES = 4 * 1024;

  /**
   * The maximum number of concurrent file reads. A certificate authority validates from only a few
   * locations.
   */
  private static final int MAX_READS = 16;

  private static final Response NO_SUCH_TOKEN =
      Response.plain(Status.NOT_FOUND, "Unknown ACME challenge token.")
          .with("Cache-Control", "no-store");

  private static final Response BUSY =
      Response.plain(
              Status.SERVICE_UNAVAILABLE,
              "Too many ACME challenge requests. Try again in a moment.")
          .with("Cache-Control", "no-store")
          .with("Retry-After", "1");

  private final @Nullable Path directory;
  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final @Nullable Function<String, Optional<String>> others;
  private final BlockingTasks reads = new BlockingTasks("goto-challenge", MAX_READS, BUSY);

  /** Creates a handler that also serves files from {@code webroot}, unless that is {@code null}. */
  public AcmeChallengeHandler(@Nullable Path webroot) {
    this(webroot, null);
  }

  /**
   * Creates a handler for a server in a cluster. The {@code others} function looks up the response
   * for a token that belongs to another server's certificate order. That function may block.
   */
  public AcmeChallengeHandler(
      @Nullable Path webroot, @Nullable Function<String, Optional<String>> others) {
    this.directory = webroot == null ? null : webroot.resolve(PATH);
    this.others = others;
  }

  public void put(String token, String text) {
    responses.put(token, text);
  }

  /** Removes the response for this token. A webroot file with that name is still served. */
  public void remove(String token) {
    responses.remove(token);
  }

  /** Responds to an ACME challenge, or returns {@code null} if the request is not one. */
  @Nullable HandlerResult answer(Request request) {
    String path = request.path();
    if (path == null || !path.startsWith(PATH)) {
      return null;
    }
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    String token = path.substring(PATH.length());
    String known = responses.get(token);
    if (known != null) {
      return response(known);
    }
    return (directory == null && others == null) || !TOKEN.matcher(token).matches()
        ? NO_SUCH_TOKEN
        : reads.start(() -> find(token));
  }

  private static Response response(String text) {
    return Response.plain(Status.OK, text).with("Cache-Control", "no-store");
  }

  /** Looks for a response in the webroot, then on other servers. May block. */
  private Response find(String token) {
    Optional<String> found = directory == null ? Optional.empty() : read(directory.resolve(token));
    if (found.isEmpty() && others != null) {
      found = others.apply(token);
    }
    return found.map(AcmeChallengeHandler::response).orElse(NO_SUCH_TOKEN);
  }

  /** Reads a small regular file. Symbolic links and pipes are refused. */
  private static Optional<String> read(Path file) {
    try {
      Path directory = Objects.requireNonNull(file.getParent());
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          || !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.empty();
      }
      try (InputStream in =
          Files.newInputStream(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
        byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        if (bytes.length <= MAX_FILE_BYTES) {
          return Optional.of(new String(bytes, UTF_8));
        }
        LOG.log(Level.WARNING, file + " is too large to be an ACME challenge response");
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot read an ACME challenge response: " + e);
    }
    return Optional.empty();
  }
}
