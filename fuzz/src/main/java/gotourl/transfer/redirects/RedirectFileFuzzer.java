package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.transfer.ImportChecks;
import gotourl.transfer.ImportInputs;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The redirect rules of web servers, hosting services and go link services. */
final class RedirectFileFuzzer implements FuzzTarget {
  /** The fuzzer cannot see into regular expressions, so this has each form of a pattern. */
  private static final String PATTERNS =
      """
      source,target,hits
      /a,/b?$=%24,1
      /a/*,/b/:splat?x={y},999999999999999999
      /c/:x/:y,/:y-:x
      /d/:p*{/}?,/b/:p*
      (?i)^e(/.*)?$,https://t.test$1
      ^/f(?:/(?<p>.*))?$,/b/$p
      ^/g\\.h/([^/]+)/?$,/b/${1}0
      h/%s/%s,/b/%s?q=%s
      i/{*},/b#{*}
      j,/b{{if .Path}}/{{PathEscape .Path}}{{else}}c{{end}}
      """;

  private static final List<String> FILES =
      List.of(
          PATTERNS,
          "a: &a {url: \"https://t.test/\\U0001F600\\x41\"}\nb:\n  <<: *a\n  note: !!str |2-\n    c\n",
          "[[links]]\ncode = 'a'\nurl = \"https://t.test/\\u00e9\"\nb.c = [0x1, 1e3, 2024-01-02T03:04:05Z]\n");

  private static final List<ExportFormat> STATIC_FORMATS =
      List.of(ExportFormat.NGINX_MAP, ExportFormat.NETLIFY);

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> files = new ArrayList<>();
    FILES.forEach(text -> files.add(text.getBytes(UTF_8)));
    ImportOptions options = ImportChecks.options(Optional.empty(), 0);
    Transfer server =
        ImportChecks.importAll(ImportChecks.read(PATTERNS.getBytes(UTF_8), options), options);
    for (ExportFormat format : STATIC_FORMATS) {
      files.add(ImportChecks.export(server, format));
    }
    return ImportInputs.REDIRECTS.seeds(files);
  }

  @Override
  public void check(byte[] input) throws IOException {
    if (input.length < ImportInputs.HEADER_BYTES) {
      return;
    }
    ImportOptions options = ImportInputs.REDIRECTS.options(input);
    List<Row> rows = ImportChecks.read(ImportInputs.file(input), options);
    Transfer server = ImportChecks.assertRoundTrip(rows, options);
    if (!Rows.links(rows).isEmpty()) {
      assertStaticRoundTrip(server);
    }
  }

  /** A static export may omit links, but importing it must not create other codes. */
  private static void assertStaticRoundTrip(Transfer server) throws IOException {
    List<String> codes = ImportChecks.links(server).stream().map(SourceLink::code).toList();
    ImportOptions options = ImportChecks.options(Optional.of(ImportFormat.OUR_STATIC), 0);
    for (ExportFormat format : STATIC_FORMATS) {
      assertThat(Rows.codes(ImportChecks.read(ImportChecks.export(server, format), options)))
          .as(format.word())
          .map(code -> Normalizer.normalize(code, Normalizer.Form.NFC))
          .isSubsetOf(codes);
    }
  }
}
