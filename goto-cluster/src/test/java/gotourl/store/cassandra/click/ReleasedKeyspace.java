package gotourl.store.cassandra.click;

import static java.util.Objects.requireNonNull;

import gotourl.click.ClickStore.Count;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.cassandra.click.SumStore.SumKey;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A dump of a small keyspace that was written by a released version of Goto, together with that
 * version's exports and API responses. The script {@code
 * goto-cluster/src/test/cassandra/released-keyspace} describes the contents and regenerates them.
 */
public enum ReleasedKeyspace {
  /** Written by 0.2.0. */
  SCHEMA_1(1),
  /** Written by 0.3.0. */
  SCHEMA_4(4),
  /** Written by 0.4.0. */
  SCHEMA_5(5),
  /** Written by 0.5.0. */
  SCHEMA_6(6),
  /** Written by 0.6.0. */
  SCHEMA_7(7),
  /** Written by 0.7.0. */
  SCHEMA_8(8),
  /** Written by 0.8.0, which has recorded a reset and a tag that a private link has left. */
  SCHEMA_8_RESETS(8),
  /** Written by 0.9.0. */
  SCHEMA_9(9);

  private final int schema;

  /**
   * A table row or a recorded response, as JSON. {@code name} is the table name or the request
   * path.
   */
  public record Entry(String name, String json) {

    private Object member(String member) {
      return requireNonNull(JsonTree.object(json).get(member), member);
    }

    public long number(String member) {
      return (Long) member(member);
    }

    public UUID uuid(String member) {
      return UUID.fromString((String) member(member));
    }

    private byte[] blob(String member) {
      return JsonTree.object(json).get(member) instanceof String hex
          ? HexFormat.of().parseHex(hex.substring("0x".length()))
          : new byte[0];
    }
  }

  ReleasedKeyspace(int schema) {
    this.schema = schema;
  }

  public int schema() {
    return schema;
  }

  public List<String> lines(String file) {
    String directory = "keyspace-" + schema + (this == SCHEMA_8_RESETS ? "-resets" : "");
    try {
      return Files.readAllLines(Path.of("goto-app/src/test/resources/golden", directory, file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Entry> entries(String file) {
    return lines(file).stream()
        .map(line -> line.split("\t", 2))
        .map(parts -> new Entry(parts[0], parts[1]))
        .toList();
  }

  public List<Entry> rows() {
    return entries("rows.tsv");
  }

  public List<Entry> responses() {
    return entries("responses.tsv");
  }

  private Stream<Entry> rowsOf(String table) {
    return rows().stream().filter(row -> row.name.equals(table));
  }

  public List<Block> blocks() {
    return rowsOf("click_blocks").map(ReleasedKeyspace::block).toList();
  }

  private static Block block(Entry row) {
    Instant last = Instant.parse(((String) row.member("last")).replace(' ', 'T'));
    return new Block(
        new BlockKey(
            row.number("link"), row.number("quarter"), row.uuid("journal"), row.number("position")),
        last,
        new Count(row.number("clicks"), row.number("bots")),
        last,
        row.blob("kept"),
        row.blob("details"));
  }

  public List<Sum> sums() {
    return rowsOf("click_sums")
        .map(row ->
            new Sum(
                new SumKey((String) row.member("label"), row.number("day"), row.uuid("journal")),
                row.number("end"),
                row.blob("sums"),
                row.blob("visitors")))
        .toList();
  }
}
