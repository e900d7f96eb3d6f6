package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.RowReport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** An empty store for the host {@code brand.example}, into which a test imports files. */
public final class ImportServer {
  private static final BaseUrl BASE = new BaseUrl("https", "brand.example");

  private final MemoryStore store = new MemoryStore();
  private final Transfer transfer =
      new Transfer(
          store,
          new MemoryCredentials(),
          new UrlPolicy(new UrlPolicy.Options(BASE, Set.of())),
          BASE);
  private final List<RowReport> reported = new ArrayList<>();

  static ImportServer with(String file) {
    return new ImportServer().load(file.getBytes(UTF_8), ImportOptions.DEFAULT);
  }

  static ImportOptions columns(String mapping) {
    return option("columns", mapping);
  }

  public static ImportOptions option(String name, String value) {
    return options(Map.of(name, value));
  }

  /** Parses options by their names on the command line, such as {@code on-conflict}. */
  static ImportOptions options(Map<String, String> values) {
    ImportOptionsParser parser = new ImportOptionsParser();
    values.forEach((name, value) ->
        parser.set(
            ImportOption.ALL.stream()
                .filter(each -> each.parameter().equalsIgnoreCase(name.replace("-", "")))
                .findFirst()
                .orElseThrow(),
            value));
    return ((ImportOptionsParser.Valid) parser.parse(false)).options();
  }

  ImportServer load(byte[] file, ImportOptions options) {
    ImportTask task = transfer.importing("file", options, reported::add);
    try {
      task.run(new ByteArrayInputStream(file));
    } catch (IOException e) {
      throw task.failed(e);
    }
    return this;
  }

  /** Returns the values of each message with this code. */
  List<List<String>> reported(String code) {
    return reported.stream()
        .map(RowReport::diagnostic)
        .filter(each -> each.code().word().equals(code))
        .map(Diagnostic::values)
        .toList();
  }

  boolean hasSkippedHeading() {
    return reported.stream().anyMatch(row -> row.diagnostic().isHeading());
  }

  List<String> messages() {
    return reported.stream().map(RowReport::toString).toList();
  }

  /** Returns the newest page of links. */
  List<Link> links() throws IOException {
    return BlockingReads.page(() -> store.list(ListRequest.first(ListRequest.Order.NEWEST, 100)))
        .links();
  }

  Map<String, LinkContent> contents() throws IOException {
    Map<String, LinkContent> contents = new TreeMap<>();
    links().forEach(link -> contents.put(link.key().code(), link.content()));
    return contents;
  }

  LinkContent content(String code) throws IOException {
    return Objects.requireNonNull(contents().get(code), code);
  }

  /** Returns the links as "DOMAIN/CODE". */
  List<String> shortUrls() throws IOException {
    ShortUrls urls = new ShortUrls(BASE, store.domains());
    return links().stream().map(link -> urls.shortUrl(link.key()).replace("https://", "")).toList();
  }

  /** Returns the links as "CODE TARGET", ordered by code. */
  List<String> redirects() throws IOException {
    return links().stream().map(link -> link.key().code() + " " + link.target()).sorted().toList();
  }
}
