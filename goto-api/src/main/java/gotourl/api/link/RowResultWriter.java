package gotourl.api.link;

import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.POSITIVE;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.URL;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.JsonWriter;
import gotourl.link.Warning;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the results of a bulk request: one JSON object per line, optionally inside a JSON array.
 */
final class RowResultWriter {

  private record Row(
      long number,
      int status,
      @Nullable String code,
      @Nullable String url,
      @Nullable List<Warning> warnings,
      @Nullable ApiResponse problem) {}

  private static final JsonObject<Warning> WARNING =
      new JsonObject<Warning>()
          .field("code", TEXT, Warning::code)
          .field("message", TEXT, Warning::message);

  private static final JsonObject<Row> ROW =
      new JsonObject<Row>()
          .field("row", POSITIVE, Row::number)
          .doc("The number of the row, starting at 1.")
          .field("status", INT32, Row::status)
          .doc("The HTTP status that a request for this row alone would have returned.")
          .optional("shortCode", TEXT, Row::code)
          .doc("The short code of the created, updated or deleted link.")
          .optional("shortUrl", URL, Row::url)
          .doc("The short URL of the created or updated link.")
          .optional("warnings", WARNING.list(), Row::warnings)
          .doc("The Goto-Warning headers that a request for this row alone would have returned.")
          .optional("problem", Problem.Json.BODY.writtenBy(RowResultWriter::embed), Row::problem)
          .named("RowResult", "The result of one row.");

  static final JsonType<?> RESULT = ROW;

  private record Applied(Row row, ApplyResult result) {}

  private static final JsonObject<Applied> APPLIED =
      new JsonObject<Applied>()
          .include(ROW.only(List.of("row", "status", "warnings", "problem")), Applied::row)
          .include(ApplyResult.JSON, Applied::result)
          .named("ApplyResult", "What one row does to its link.");

  static final JsonType<?> APPLY_RESULT = APPLIED;

  private final JsonGenerator json;
  private final boolean isArray;

  RowResultWriter(OutputStream out, boolean isArray) {
    this.json = JsonWriter.generator(out);
    this.isArray = isArray;
    if (isArray) {
      json.writeStartArray();
    }
  }

  void done(long row, int status, String code, @Nullable String url, List<Warning> warnings)
      throws IOException {
    write(ROW, new Row(row, status, code, url, warnings.isEmpty() ? null : warnings, null));
  }

  void applied(long row, int status, List<Warning> warnings, ApplyResult result)
      throws IOException {
    Row head = new Row(row, status, null, null, warnings.isEmpty() ? null : warnings, null);
    write(APPLIED, new Applied(head, result));
  }

  /** Writes the result of a failed row, embedding the error response's body as "problem". */
  void problem(long row, ApiResponse response) throws IOException {
    write(ROW, new Row(row, response.status(), null, null, null, response));
  }

  void flush() throws IOException {
    try {
      json.flush();
    } catch (JacksonException e) {
      throw JsonWriter.ioFailure(e);
    }
  }

  void finish() throws IOException {
    try {
      if (isArray) {
        json.writeEndArray();
      }
      json.flush();
    } catch (JacksonException e) {
      throw JsonWriter.ioFailure(e);
    }
  }

  private <T> void write(JsonType<T> type, T row) throws IOException {
    try {
      type.write(json, row);
      json.writeRaw('\n');
    } catch (JacksonException e) {
      throw JsonWriter.ioFailure(e);
    }
  }

  private static void embed(JsonGenerator out, ApiResponse response) {
    out.writeRawValue(new String(response.body(), UTF_8));
  }
}
