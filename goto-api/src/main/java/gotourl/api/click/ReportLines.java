package gotourl.api.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.Problem;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CancellationException;

/**
 * The response of a {@link ReportJob}: one JSON object per line, each with one member. What is
 * written to this stream becomes {@code text} lines.
 */
final class ReportLines extends OutputStream {

  private static final int TEXT_BYTES = 32 << 10;

  /** How far a job has come. Pass 0 finds the links, and the later ones read their clicks. */
  record Progress(long pass, long done, long total) {}

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record Line(String member, byte[] json) {}

  private static final JsonObject<Progress> PROGRESS =
      new JsonObject<Progress>()
          .field("pass", JsonType.COUNT, Progress::pass)
          .doc(
              "0 while the links are being found, and 1 while their clicks are read. A breakdown by tag, or very many visitors or values, take further passes.")
          .field("done", JsonType.COUNT, Progress::done)
          .doc("The links that this pass has read.")
          .field("total", JsonType.COUNT, Progress::total)
          .doc("The links that this pass is expected to read, or 0 if that is unknown.");

  /** Only describes the lines, whose values are written by their own types. */
  static final JsonType<?> SCHEMA =
      new JsonObject<Object>()
          .optional("progress", PROGRESS, _ -> null)
          .optional("text", JsonType.TEXT, _ -> null)
          .doc("The next part of the requested file.")
          .optional("statistics", StatisticsResponse.STATISTICS, _ -> null)
          .optional("page", ClickPage.PAGE, _ -> null)
          .optional("complete", JsonType.FLAG, _ -> null)
          .doc("Follows the last part of a file.")
          .optional("problem", Problem.Json.BODY, _ -> null)
          .named("ReportLine");

  private final OutputStream out;
  private final ByteArrayOutputStream text = new ByteArrayOutputStream();

  ReportLines(OutputStream out) {
    this.out = out;
  }

  /** Cancels the calling scan if the client has disconnected. */
  void send(Progress progress) {
    try {
      send(new Line("progress", PROGRESS.toBytes(progress)));
    } catch (IOException e) {
      CancellationException cancelled = new CancellationException("the client has disconnected");
      cancelled.initCause(e);
      throw cancelled;
    }
  }

  void end(Line last) throws IOException {
    send(last);
    out.close();
  }

  private void send(Line line) throws IOException {
    out.write(("{\"" + line.member + "\":").getBytes(UTF_8));
    out.write(line.json);
    out.write("}\n".getBytes(UTF_8));
    out.flush();
  }

  /** Divides the text only after a line break, so that no character is split. */
  @Override
  public void write(int value) throws IOException {
    text.write(value);
    if (value == '\n' && text.size() >= TEXT_BYTES) {
      sendText();
    }
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int i = from; i < from + length; i++) {
      write(bytes[i]);
    }
  }

  /** Sends the rest of the text, and returns the line that ends a file. */
  Line completeFile() throws IOException {
    sendText();
    return new Line("complete", JsonType.FLAG.toBytes(true));
  }

  private void sendText() throws IOException {
    send(new Line("text", JsonType.TEXT.toBytes(text.toString(UTF_8))));
    text.reset();
  }
}
