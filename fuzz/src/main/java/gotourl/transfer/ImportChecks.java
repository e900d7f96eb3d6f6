package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkFilter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.TransferException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The properties that hold for the import of any file. */
public final class ImportChecks {
  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  /** Matches what a message for users never is: more than one line, or an error of the JDK. */
  private static final Pattern UNCLEAR =
      Pattern.compile("\\p{Cntrl}|^java\\.|(?:^|read: )(?:Input length|null$)");

  private static final List<String> OPTION_SETS =
      List.of(
          "site=https://site.test",
          "zone=America/Sao_Paulo expiry=start dates=mdy inactive=skip",
          "site=https://site.test domain=own onConflict=rename",
          "site=https://site.test hosts=add onConflict=replace",
          "columns=code=1,url=2 dates=dmy",
          "columns=url=target,ignore=3 inactive=disable",
          "charset=Shift_JIS onConflict=update");

  private ImportChecks() {}

  /** Returns one of several sets of options. Without a format, the import detects it. */
  public static ImportOptions options(Optional<ImportFormat> format, int selector) {
    ImportOptionsParser parser = new ImportOptionsParser();
    format.ifPresent(named -> parser.set(ImportOption.FROM, named.word()));
    for (String option :
        OPTION_SETS.get(Math.floorMod(selector, OPTION_SETS.size())).split(" ", -1)) {
      String[] parts = option.split("=", 2);
      ImportOption.ALL.stream()
          .filter(spec -> spec.parameter().equals(parts[0]))
          .forEach(spec -> parser.set(spec, parts[1]));
    }
    return ((ImportOptionsParser.Valid) parser.parse(false)).options();
  }

  /**
   * Returns the rows before the first declared error. Unlike an import, it reads in the calling
   * thread, whose cost the driver limits.
   */
  public static List<Row> read(byte[] file, ImportOptions options) {
    try (SourceFile input = SourceFile.of(new ByteArrayInputStream(file))) {
      return input.isEmpty()
          ? List.of()
          : read(
              input.source(
                  ImportTask.format(input, "file", options, OwnUrls.NONE),
                  options.textOptions(OwnUrls.NONE)));
    } catch (IOException | TransferException e) {
      assertClear(e.getMessage());
      return List.of();
    }
  }

  /** Returns the rows before the first declared error, and closes the source. */
  public static List<Row> read(Source source) {
    List<Row> rows = new ArrayList<>();
    try (source) {
      for (Row row = source.next(); row != null; row = source.next()) {
        rows.add(row);
      }
    } catch (IOException e) {
      assertClear(e.getMessage());
    }
    return rows;
  }

  /** Reads a file that Goto has written, which must not have any unreadable rows. */
  public static List<Row> readOwn(byte[] file, ImportFormat format) throws IOException {
    try (SourceFile input = SourceFile.of(new ByteArrayInputStream(file));
        Source source = input.source(format, TextOptions.DEFAULT)) {
      List<Row> rows = Rows.of(source);
      assertThat(rows)
          .doesNotHaveAnyElementsOfTypes(Row.Unreadable.class, Row.UnreadableClick.class);
      return rows;
    }
  }

  /**
   * Imports the rows into an empty server, and returns that server. Asserts that each message is
   * clear, and that a second server that imports the export has the same links.
   */
  public static Transfer assertRoundTrip(List<Row> rows, ImportOptions options) throws IOException {
    Transfer first = importAll(rows, options);
    if (!Rows.links(rows).isEmpty()) {
      List<Row> exported = readOwn(export(first, ExportFormat.GOTO), ImportFormat.GOTO);
      // A truncated export reserves the aliases of its missing links, but a complete one does not.
      boolean isTruncated = rows.stream().anyMatch(ImportChecks::isTruncation);
      Predicate<SourceLink> isKept = link -> !isTruncated || link.settings().isCurrentCode();
      assertThat(links(importAll(exported, ImportOptions.DEFAULT)))
          .filteredOn(isKept)
          .isEqualTo(Rows.links(exported).stream().filter(isKept).toList());
    }
    return first;
  }

  /** Imports the rows into an empty server, and returns that server. */
  public static Transfer importAll(List<Row> rows, ImportOptions options) throws IOException {
    Transfer server =
        new Transfer(new MemoryStore(), new MemoryCredentials(), POLICY, BASE, _ -> {});
    Queue<Row> remaining = new ArrayDeque<>(rows);
    try {
      var _ =
          server
              .importing("file", options, row -> assertClear(row.message()))
              .run(remaining::poll, options.format().orElse(ImportFormat.GOTO).defaultDomains());
    } catch (TransferException e) {
      assertClear(e.getMessage());
    }
    return server;
  }

  public static byte[] export(Transfer server, ExportFormat format) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    server
        .exporting(LinkFilter.ALL)
        .run(out, new ExportOptions(format, format == ExportFormat.GOTO), _ -> {});
    return out.toByteArray();
  }

  public static List<SourceLink> links(Transfer server) throws IOException {
    return Rows.links(readOwn(export(server, ExportFormat.GOTO), ImportFormat.GOTO));
  }

  private static void assertClear(@Nullable String message) {
    assertThat(message).isNotBlank().doesNotContainPattern(UNCLEAR);
  }

  private static boolean isTruncation(Row row) {
    return row instanceof Row.Unreadable refused
        && refused.diagnostic().code() == Diagnostic.Code.FILE_TRUNCATED;
  }
}
