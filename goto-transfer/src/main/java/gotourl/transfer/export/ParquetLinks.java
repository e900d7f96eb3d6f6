package gotourl.transfer.export;

import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlTemplate;
import gotourl.parquet.Dictionary;
import gotourl.parquet.ParquetColumn;
import gotourl.parquet.ParquetColumn.ColumnType;
import gotourl.parquet.ParquetWriter;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes links as a Parquet file. Click files contain only link numbers, so queries join them with
 * this file to get the codes.
 *
 * <p>For an alias or a previous code, {@code current_link}, {@code owner}, {@code external_id}, the
 * target and the settings come from its link. {@code visibility} is {@code public} or {@code
 * private}.
 */
final class ParquetLinks implements FormatWriter {

  private static final List<ParquetColumn> COLUMNS =
      List.of(
          new ParquetColumn("link", ColumnType.LONG),
          new ParquetColumn("domain", ColumnType.TEXT),
          new ParquetColumn("code", ColumnType.TEXT),
          new ParquetColumn("target", ColumnType.TEXT),
          new ParquetColumn("title", ColumnType.TEXT),
          new ParquetColumn("tags", ColumnType.TEXT),
          new ParquetColumn("created", ColumnType.TIME),
          new ParquetColumn("current_link", ColumnType.LONG),
          new ParquetColumn("extra_path", ColumnType.TEXT),
          new ParquetColumn("template", ColumnType.TEXT),
          new ParquetColumn("owner", ColumnType.TEXT),
          new ParquetColumn("visibility", ColumnType.TEXT),
          new ParquetColumn("external_id", ColumnType.TEXT));

  /** The maximum number of rows in a row group, which is held in memory until it is written. */
  private static final int MAX_ROWS = 1 << 16;

  /** The character limit of a row group, which keeps it under 12 MB even with long targets. */
  private static final int MAX_CHARS = 1 << 21;

  /** Separates tag names, which cannot contain commas. */
  private static final String TAG_SEPARATOR = ",";

  private final WritableByteChannel out;

  /** Returns the link that a previous code belongs to, and any other link unchanged. */
  private final UnaryOperator<Link> currentLink;

  private final long[] numbers = new long[MAX_ROWS];
  private final long[] currentNumbers = new long[MAX_ROWS];
  private final long[] created = new long[MAX_ROWS];
  private final int[] domains = new int[MAX_ROWS];

  /** Maps each domain name in the current row group to the index stored in {@link #domains}. */
  private final Map<String, Integer> domainNames = new LinkedHashMap<>();

  private final List<String> codes = new ArrayList<>();
  private final List<String> targets = new ArrayList<>();
  private final List<String> titles = new ArrayList<>();
  private final List<String> tags = new ArrayList<>();
  private final List<String> extraPaths = new ArrayList<>();
  private final List<String> templates = new ArrayList<>();
  private final List<String> owners = new ArrayList<>();
  private final List<String> visibilities = new ArrayList<>();
  private final List<String> externalIds = new ArrayList<>();
  private int rows;
  private int chars;

  ParquetLinks(OutputStream out, UnaryOperator<Link> currentLink) {
    this.currentLink = currentLink;
    this.out = Channels.newChannel(out);
  }

  @Override
  public long write(ExportedLinks links) throws IOException {
    long[] count = {0};
    ParquetWriter writer =
        new ParquetWriter(
            bytes -> {
              while (bytes.hasRemaining()) {
                out.write(bytes);
              }
            },
            COLUMNS);
    links.forEach((link, domain) -> {
      add(link, domain);
      count[0]++;
      if (rows == MAX_ROWS || chars >= MAX_CHARS) {
        endGroup(writer);
      }
    });
    if (rows > 0) {
      endGroup(writer);
    }
    writer.finish(Map.of());
    return count[0];
  }

  private void add(Link link, NamedDomain domain) {
    numbers[rows] = link.number();
    Link current = currentLink.apply(link);
    currentNumbers[rows] = current.number();
    created[rows] = link.created().toEpochMilli();
    domains[rows] =
        domainNames.computeIfAbsent(
            domain.isDefault() ? "" : domain.name(), none -> domainNames.size());
    codes.add(link.key().code());
    targets.add(link.target());
    titles.add(link.metadata().title());
    tags.add(
        link.metadata().tags().names().stream()
            .map(TagName::text)
            .collect(Collectors.joining(TAG_SEPARATOR)));
    extraPaths.add(link.settings().extraPath().label());
    templates.add(link.settings().template().map(UrlTemplate::text).orElse(""));
    owners.add(current.metadata().owner().text());
    visibilities.add(current.settings().isPrivate() || domain.isPrivate() ? "private" : "public");
    externalIds.add(current.metadata().externalId());
    chars += externalIds.getLast().length();
    chars += codes.getLast().length() + link.target().length() + owners.getLast().length();
    chars += titles.getLast().length() + tags.getLast().length() + templates.getLast().length();
    rows++;
  }

  private void endGroup(ParquetWriter writer) throws IOException {
    writer.beginGroup(rows);
    writer.plain(numbers);
    writer.numbers(domains, Dictionary.texts(List.copyOf(domainNames.keySet())));
    drain(List.of(codes, targets, titles, tags), writer);
    writer.plain(created);
    writer.plain(currentNumbers);
    drain(List.of(extraPaths, templates, owners, visibilities, externalIds), writer);
    writer.endGroup(false);
    domainNames.clear();
    rows = 0;
    chars = 0;
  }

  private static void drain(List<List<String>> columns, ParquetWriter writer) throws IOException {
    for (List<String> column : columns) {
      writer.plain(column);
      column.clear();
    }
  }
}
