package gotourl.transfer.file.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.transfer.ImportChecks;
import gotourl.transfer.ImportInputs;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.click.ClickFiles;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.remote.RecordedApi;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Files of links and clicks. A negative first byte selects the responses of a remote server. */
final class LinkFileFuzzer implements FuzzTarget {
  private static final Path EXPORT =
      Path.of("goto-app/src/test/resources/golden/keyspace-6/links.ndjson");

  private static final String CLICK =
      """
      {"time":"2024-01-02T03:04:05Z","orphan":"unknown","path":"/=a","target":1,"bot":true,\
      "referrer":"r.test","referrerPage":"r.test/p","country":"DE","language":"de","qr":true,\
      "browser":"firefox","rule":"0123abcd","utmSource":"-s","city":"Köln","first":"day"}
      """;

  private static final String ACCOUNTS =
      """
      {"type":"generator","secret":"AAAAAAAAAAAAAAAAAAAAAA","nextSecret":4,\
      "next":[0,1,0,0,0,0,0,0,0,0,0,0,0,0,0]}
      {"type":"credential","number":2,"name":"k","scopes":["read"],"hash":"HASH",TIME}
      {"type":"user","account":{"number":3,"id":"user:0123456789ab","name":"A",TIME,\
      "email":"a@t.test","role":"member","groups":["g"],"issuer":"https://i.test","subject":"s",\
      "domains":["s.test"],"keys":[{"hash":"HASH","name":"k","scopes":["read"],TIME}],\
      "passkeys":[{"id":"AAAA","name":"p","publicKey":"AAAA","signCount":1,TIME}]}}
      {"type":"audit","event":{"id":"018cc820d888000000000000","action":"a.b","details":{"a":[1]},\
      "actor":{"type":"user","number":3,"name":"A"},"changes":[{"field":"name","to":"A"}]}}
      """
          .replace("HASH", "A".repeat(43))
          .replace("TIME", "\"createdAt\":\"2024-01-02T03:04:05Z\"");

  private static final List<String> VALUES =
      List.of(
          "1", "true", "1,234", "https://t.test/{1}", "[a, 'b']", "3 May 2024 1:02 pm", "13/1/24");

  @Override
  public List<byte[]> seeds() throws IOException {
    byte[] export = Files.readAllBytes(EXPORT);
    byte[] click = CLICK.getBytes(UTF_8);
    Transfer server =
        ImportChecks.importAll(
            ImportChecks.read(export, ImportOptions.DEFAULT), ImportOptions.DEFAULT);
    List<byte[]> files =
        new ArrayList<>(List.of(export, click, gzip(click), ACCOUNTS.getBytes(UTF_8)));
    files.add(ImportChecks.export(server, ExportFormat.CSV));
    files.add(
        ClickFiles.write(
            ImportChecks.readOwn(click, ImportFormat.CLICKS), ImportFormat.CLICKS_CSV));
    files.add("[{\"shortCode\":\"a\",\"longUrl\":\"https://t.test/\"}]".getBytes(UTF_8));
    for (TableColumn column : TableColumn.values()) {
      StringBuilder table = new StringBuilder("shortCode;longUrl;" + column.label());
      table.append(column.isGotoOnly() ? ";hasPassword;visitsCounted" : "");
      for (int i = 0; i < VALUES.size(); i++) {
        table.append("\n%d;http://t.test;%s".formatted(i, VALUES.get(i)));
      }
      files.add(table.toString().getBytes(UTF_8));
    }
    List<byte[]> seeds = new ArrayList<>(ImportInputs.LINKS.seeds(files));
    seeds.add(ImportInputs.input(0, "<!DOCTYPE NETSCAPE-Bookmark-file-1>".getBytes(UTF_8)));
    seeds.add(ImportInputs.input(0, "SQLite format 3\0CREATE TABLE a (url)".getBytes(UTF_8)));
    seeds.add(ImportInputs.input(-2, RecordedApi.SHLINK.getBytes(UTF_8)));
    seeds.add(ImportInputs.input(-1, RecordedApi.KUTT.getBytes(UTF_8)));
    return seeds;
  }

  @Override
  public void check(byte[] input) throws IOException {
    if (input.length < ImportInputs.HEADER_BYTES) {
      return;
    }
    byte[] file = ImportInputs.file(input);
    ImportOptions options =
        input[0] < 0 ? ImportOptions.DEFAULT : ImportInputs.LINKS.options(input);
    List<Row> rows = input[0] < 0 ? readRemote(input[0], file) : ImportChecks.read(file, options);
    ClickFiles.assertRoundTrip(rows);
    Transfer server = ImportChecks.assertRoundTrip(rows, options);
    if (!Rows.links(rows).isEmpty()) {
      assertCsvRoundTrip(server);
    }
  }

  private static List<Row> readRemote(int selector, byte[] recording) {
    RemoteProduct[] products = RemoteProduct.values();
    try (RecordedApi api = new RecordedApi(recording)) {
      return ImportChecks.read(api.source(products[Math.floorMod(selector, products.length)]));
    }
  }

  /** A CSV export has no passwords or rules, so an import refuses the links that need them. */
  private static void assertCsvRoundTrip(Transfer server) throws IOException {
    List<SourceLink> links = ImportChecks.links(server);
    if (links.stream()
        .allMatch(link -> link.rules().isEmpty() && link.settings().password().isEmpty())) {
      byte[] csv = ImportChecks.export(server, ExportFormat.CSV);
      assertThat(texts(Rows.links(ImportChecks.readOwn(csv, ImportFormat.OUR_CSV))))
          .isEqualTo(texts(links));
    }
  }

  /** Returns the texts of the links that a CSV export has a row for. */
  private static List<List<Object>> texts(List<SourceLink> links) {
    return links.stream()
        .filter(link -> link.settings().isCurrentCode() && !link.settings().trashed())
        .map(link ->
            List.<Object>of(link.code(), link.target(), link.title(), link.note(), link.tags()))
        .toList();
  }

  private static byte[] gzip(byte[] file) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(file);
    }
    return bytes.toByteArray();
  }
}
