package gotourl.webhook;

import java.io.IOException;
import java.util.function.Consumer;

/** Reads all records of a segment, one chunk at a time. */
final class RecordScan {
  private static final int CHUNK_BYTES = 256 << 10;

  private RecordScan() {}

  static void forEach(WebhookStore store, String segment, long from, Consumer<byte[]> action)
      throws IOException {
    long offset = from;
    while (true) {
      WebhookStore.Chunk chunk = store.read(segment, offset, CHUNK_BYTES);
      chunk.records().forEach(record -> action.accept(record.bytes()));
      if (chunk.next() <= offset) {
        return;
      }
      offset = chunk.next();
    }
  }
}
