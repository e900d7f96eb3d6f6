package gotourl.api.message;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A request whose body and response are streamed, possibly at the same time. Both streams block
 * while they wait for the client, and throw an {@link IOException} if the client disconnects.
 */
public interface StreamingApiRequest extends ApiRequest {

  /**
   * Returns the request body. Reading throws {@link CallAbortedException} if the server aborts the
   * request. The client still receives the output written so far, plus a final message.
   */
  InputStream in();

  /**
   * Starts the response.
   *
   * @param head the status and headers; its body is not sent
   * @return the response body, which the API closes
   */
  OutputStream begin(ApiResponse head) throws IOException;

  /** Throws with status 401 if the caller has lost access. It is fast enough for every row. */
  void requireAccess() throws CallAbortedException;

  /** Returns whether the caller has lost access since the call began. */
  boolean isAccessLost();

  /** Registers an action that runs when the caller loses access. The action must not block. */
  void whenAccessLost(Runnable action);

  /** Thrown when the server ends a call early. */
  final class CallAbortedException extends IOException {

    private final int status;

    /** Creates the exception. {@code status} is sent only if the response has not started yet. */
    public CallAbortedException(int status, String message) {
      super(message);
      this.status = status;
    }

    public int status() {
      return status;
    }

    public String message() {
      return String.valueOf(getMessage());
    }
  }
}
