package gotourl.http.page;

import gotourl.crypto.Sha256;
import gotourl.http.message.GzipStream;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/** Serves static files from a fixed in-memory map, so that no path can reach any other file. */
public final class Assets {

  public static final String STYLE = "text/css; charset=utf-8";
  public static final String SCRIPT = "text/javascript; charset=utf-8";
  public static final String SVG = "image/svg+xml";

  private static final String DIRECTORY = "/gotourl/http/handler/";

  private final Map<String, Asset> byPath;

  public Assets(Map<String, Asset> byPath) {
    this.byPath = byPath;
  }

  /** Returns the files that the server's pages share. */
  public static Assets shared() {
    Map<String, Asset> byPath = new HashMap<>();
    byPath.put("-/goto.css", Asset.of("goto.css", STYLE));
    byPath.put("-/copy.js", Asset.of("copy.js", SCRIPT));
    byPath.put("-/forget-post.js", Asset.of("forget-post.js", SCRIPT));
    byPath.put("-/fragment.js", Asset.of("fragment.js", SCRIPT));
    byPath.put("-/home.js", Asset.of("home.js", SCRIPT));
    byPath.put("-/missing.js", Asset.of("missing.js", SCRIPT));
    // The recipe for sign-in proxies opens the paths that start with -/visit.
    byPath.put("-/visit-once.js", Asset.of("visit-once.js", SCRIPT));
    byPath.put("-/visit.js", Asset.of("visit.js", SCRIPT));
    return new Assets(Map.copyOf(byPath));
  }

  public boolean has(String path) {
    return byPath.containsKey(path);
  }

  /** Serves the file at this path, or returns {@code null} if there is none. */
  public HandlerResult.@Nullable Now answer(Request request, String path) {
    Asset asset = byPath.get(path);
    return asset == null ? null : asset.answer(request);
  }

  /** The prepared responses for one file. {@code hash} is its quoted ETag value. */
  public record Asset(String hash, Response whole, Response compressed, Response unchanged) {

    /** Browsers revalidate files after an hour, so that a server upgrade takes effect soon. */
    public static final String CACHING = "public, max-age=3600";

    public static Asset of(String name, String contentType, Header... fields) {
      return of(bytes(name), contentType, CACHING, fields);
    }

    public static Asset of(byte[] bytes, String contentType, String caching, Header... fields) {
      String hash = '"' + HexFormat.of().formatHex(Sha256.of(bytes), 0, 8) + '"';
      byte[] compressed = GzipStream.compress(bytes, Deflater.DEFAULT_COMPRESSION);
      return new Asset(
          hash,
          tagged(whole(contentType, bytes, fields), hash, caching),
          tagged(whole(contentType, compressed, fields), hash, caching)
              .with("Content-Encoding", "gzip"),
          tagged(Response.empty(Status.NOT_MODIFIED), hash, caching));
    }

    /** Returns a text for URLs that changes with the content. */
    String version() {
      return hash.replace("\"", "");
    }

    public Response answer(Request request) {
      if (!request.isGetOrHead()) {
        return StandardResponses.READ_ONLY;
      }
      String known = request.header(HttpHeaderNames.IF_NONE_MATCH);
      if (known.contains(hash) || known.equals("*")) {
        return unchanged;
      }
      return request.acceptsGzip() ? compressed : whole;
    }

    private static Response whole(String contentType, byte[] bytes, Header... fields) {
      Response whole = Response.of(Status.OK, contentType, bytes);
      for (Header field : fields) {
        whole = whole.with(field.name(), field.value());
      }
      return whole;
    }

    /** Adds the caching headers. The ETag is weak because the plain and gzip forms share it. */
    private static Response tagged(Response reply, String hash, String caching) {
      return reply
          .with("ETag", "W/" + hash)
          .with("Cache-Control", caching)
          .with("Vary", "Accept-Encoding");
    }
  }

  public static byte[] bytes(String name) {
    String path = name.startsWith("/") ? name : DIRECTORY + name;
    // Class.getResourceAsStream would search all of the JDK's modules first.
    try (InputStream in = Assets.class.getModule().getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException("missing resource: " + name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read resource " + name, e);
    }
  }
}
