package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StreamingExchange;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests when the bytes of a compressed download are sent, and how it ends. */
class CompressedStreamTest {

  private static final byte[] ROW = "a,b\n".getBytes(UTF_8);

  private final Connection connection = new Connection();
  private final StreamingExchange exchange = new StreamingExchange(connection, Runnable::run, 0);
  private @Nullable OutputStream body;

  @Test
  void flushedBytesArriveAtOnce() throws IOException {
    download(out -> {
      out.write(ROW);
      out.flush();
      assertThat(received().readNBytes(ROW.length)).isEqualTo(ROW);
    });
    assertThat(connection.outcome).isEqualTo("ended");
    assertThat(received().readAllBytes()).isEqualTo(ROW);
    assertDeflaterIsFreed();
  }

  @Test
  void compressionHoldsBackNoMoreThanAnUncompressedStream() {
    download(out -> {
      for (int i = 0; i < 5_000; i++) {
        out.write(ROW);
      }
      assertThat(received().readNBytes(16 << 10)).hasSize(16 << 10);
    });
    assertThat(connection.outcome).isEqualTo("ended");
  }

  @Test
  void aFailedDownloadIsNotACompleteGzipFile() {
    download(out -> {
      try (out) {
        out.write(ROW);
        throw new IOException("the store has failed");
      }
    });
    assertThat(connection.outcome).isEqualTo("aborted");
    assertThatThrownBy(() -> received().readAllBytes()).isInstanceOf(EOFException.class);
    assertDeflaterIsFreed();
  }

  @Test
  void theDeflaterIsFreedWhenTheClientDisconnects() {
    download(out -> {
      out.write(ROW);
      exchange.disconnected();
    });
    assertThat(connection.outcome).isEqualTo("aborted");
    assertDeflaterIsFreed();
  }

  private void assertDeflaterIsFreed() {
    assertThatThrownBy(() -> requireNonNull(body).write(ROW))
        .hasMessageMatching("Deflater has been closed|write beyond end of stream");
  }

  private InputStream received() throws IOException {
    return new GZIPInputStream(new ByteArrayInputStream(connection.bytes.toByteArray()));
  }

  private void download(Writer writer) {
    Request request =
        Request.of(
            HttpMethod.GET,
            "/",
            new DefaultHttpHeaders().set("Accept-Encoding", "gzip"),
            "HTTP/1.1",
            Peer.of(null, false, TrustedProxies.NONE));
    Endpoint endpoint =
        new Endpoint(out -> {
          body = out;
          writer.write(out);
        });
    ApiHandler.stream(
        endpoint, new StreamedApiCall(request, endpoint, exchange, _ -> true), exchange);
  }

  private interface Writer {
    void write(OutputStream out) throws IOException;
  }

  private record Endpoint(Writer writer) implements ApiEndpoint {
    @Override
    public @Nullable ApiResponse handleStreamed(StreamedApiCall call) throws IOException {
      writer.write(call.begin(ApiResponse.streamed(200, "text/csv")));
      return null;
    }

    @Override
    public boolean mayCompress(ApiCall call) {
      return true;
    }

    @Override
    public boolean isStreamed(ApiCall call) {
      return true;
    }

    @Override
    public ApiResponse finish(ApiCall call, ApiResponse response) {
      return response;
    }

    @Override
    public List<String> segments(Request request) {
      return List.of();
    }

    @Override
    public @Nullable SessionCookies cookies() {
      return null;
    }

    @Override
    public PasswordAttempts attempts(Request request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public HandlerResult.Now handle(ApiCall call) {
      throw new UnsupportedOperationException();
    }
  }

  private static final class Connection implements StreamingExchange.ConnectionSide {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    String outcome = "";

    @Override
    public void part(byte[] part) {
      bytes.writeBytes(part);
    }

    @Override
    public void end() {
      outcome += "ended";
    }

    @Override
    public void abort() {
      outcome += "aborted";
    }

    @Override
    public void begin(Response head) {}

    @Override
    public void consumed(int count) {}

    @Override
    public void answer(HandlerResult.Now whole) {}
  }
}
