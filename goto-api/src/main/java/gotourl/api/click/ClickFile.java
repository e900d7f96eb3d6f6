package gotourl.api.click;

import gotourl.api.message.ApiResponse;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.QueryBudget;
import gotourl.transfer.click.ClickWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The file formats for downloading clicks. A client chooses one with its {@code Accept} header. */
enum ClickFile {
  CSV("text/csv", "csv"),
  NDJSON("application/x-ndjson", "ndjson"),
  /** The format of the server's own click files, with the links' domains and codes added. */
  PARQUET("application/vnd.apache.parquet", "parquet");

  private final String type;
  private final String ending;

  ClickFile(String type, String ending) {
    this.type = type;
    this.ending = ending;
  }

  String type() {
    return type;
  }

  /**
   * Returns the first supported file format listed in an Accept header. Returns empty if the header
   * lists JSON first or lists no supported format.
   */
  static Optional<ClickFile> accepted(String accept) {
    for (String range : accept.split(",", -1)) {
      String named = range.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
      Optional<ClickFile> file =
          Arrays.stream(values()).filter(each -> each.type.equals(named)).findFirst();
      if (file.isPresent() || named.equals(ApiResponse.JSON)) {
        return file;
      }
    }
    return Optional.empty();
  }

  ApiResponse head() {
    return ApiResponse.download(type, "goto-clicks." + ending);
  }

  /**
   * Writes all clicks that match the filter. Only CSV, which people read, is sorted by time.
   *
   * @param zone the time zone of the local times, which only CSV has
   */
  void write(
      ClickStore clicks,
      ClickFilter filter,
      ZoneId zone,
      LinkLabels labels,
      OutputStream out,
      QueryBudget budget)
      throws IOException {
    switch (this) {
      case CSV -> {
        try (CsvByTime rows = new CsvByTime(out, zone)) {
          clicks.forEach(filter, budget, new Named(labels, rows::add));
          rows.flush();
        }
      }
      case NDJSON -> {
        ClickWriter lines = ClickWriter.lines(out);
        clicks.forEach(filter, budget, new Named(labels, lines::write));
        lines.flush();
      }
      case PARQUET -> clicks.writeParquet(filter, labels::name, out, budget);
    }
  }

  private interface Rows {
    void write(LinkName name, Click click) throws IOException;
  }

  /** Adds the domain and short code to clicks, looking up each link only once. */
  private static final class Named implements ClickStore.Sink {

    private final LinkLabels labels;
    private final Rows out;
    private long link;
    private LinkName name;

    Named(LinkLabels labels, Rows out) {
      this.labels = labels;
      this.out = out;
      this.name = labels.name(link);
    }

    @Override
    public void accept(Click click) throws IOException {
      if (click.link() != link) {
        link = click.link();
        name = labels.name(link);
      }
      out.write(name, click);
    }
  }
}
