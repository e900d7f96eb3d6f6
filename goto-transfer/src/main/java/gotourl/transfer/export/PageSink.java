package gotourl.transfer.export;

import java.io.IOException;

interface PageSink {

  enum Put {
    DONE,
    /** The path collides with another page, for example because the file system ignores case. */
    TAKEN,
    /** The path is not a valid file name on this system. */
    NO_NAME
  }

  /** Writes a page to a slash-separated path, which has no empty, "." or ".." segments. */
  Put put(String path, byte[] page) throws IOException;

  /** Completes the export and makes it durable. */
  void finish() throws IOException;
}
