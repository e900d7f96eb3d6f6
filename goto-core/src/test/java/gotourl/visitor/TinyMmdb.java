package gotourl.visitor;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes small {@code .mmdb} files. The format is a binary tree over the bits of an IP address,
 * whose leaves point to maps. See maxmind.github.io/MaxMind-DB, version 2.0.
 *
 * <pre>
 *   tree       two 3-byte records per node, each holding the index of another node,
 *              the node count (no data), or the node count + 16 + a data offset
 *   16 zeros
 *   data       maps and strings
 *   marker     AB CD EF "MaxMind.com"
 *   metadata   a map
 * </pre>
 */
public final class TinyMmdb {

  private static final byte[] MARKER =
      "\u00AB\u00CD\u00EFMaxMind.com".getBytes(StandardCharsets.ISO_8859_1);
  private static final int SEPARATOR = 16;
  private static final int UNSIGNED_16 = 5;
  private static final int UNSIGNED_32 = 6;
  private static final int TEXT = 2;
  private static final int MAP = 7;
  private static final int EXTENDED_ARRAY = 4;
  private static final int EXTENDED_UNSIGNED_64 = 2;

  /** Marks a tree record that has no data. */
  private static final int EMPTY = -1;

  /** A tree record that points to data is stored as this value minus the data offset. */
  private static final int DATA = -2;

  private final int ipVersion;
  private final String databaseType;
  private final List<int[]> nodes = new ArrayList<>(List.of(new int[] {EMPTY, EMPTY}));
  private final ByteArrayOutputStream data = new ByteArrayOutputStream();

  /**
   * Creates an empty database.
   *
   * @param ipVersion 4 or 6; an IPv6 tree stores IPv4 addresses after 96 zero bits
   */
  public TinyMmdb(int ipVersion) {
    this(ipVersion, "Tiny-Country");
  }

  public TinyMmdb(int ipVersion, String databaseType) {
    this.ipVersion = ipVersion;
    this.databaseType = databaseType;
  }

  /** Adds a network with its data, whose values are strings or nested maps. */
  public TinyMmdb put(byte[] network, int bits, Map<String, ?> facts) {
    byte[] address = network;
    int length = bits;
    if (ipVersion == 6 && network.length == 4) {
      address = new byte[16];
      System.arraycopy(network, 0, address, 12, 4);
      length = bits + 96;
    }
    int node = 0;
    for (int bit = 0; bit < length - 1; bit++) {
      int side = side(address, bit);
      if (nodes.get(node)[side] < 0) {
        nodes.get(node)[side] = nodes.size();
        nodes.add(new int[] {EMPTY, EMPTY});
      }
      node = nodes.get(node)[side];
    }
    nodes.get(node)[side(address, length - 1)] = DATA - data.size();
    write(facts, data);
    return this;
  }

  private static int side(byte[] address, int bit) {
    return address[bit >> 3] >> (7 - (bit & 7)) & 1;
  }

  /** Writes the database with {@code padding} unused bytes after its data. */
  public void write(Path file, int padding) throws IOException {
    byte[] bytes = bytes();
    int marker = nodes.size() * 6 + SEPARATOR + data.size();
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.setLength(0);
      out.write(bytes, 0, marker);
      out.seek((long) marker + padding);
      out.write(bytes, marker, bytes.length - marker);
    }
  }

  byte[] bytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int[] node : nodes) {
      for (int record : node) {
        int value =
            record >= 0
                ? record
                : record == EMPTY ? nodes.size() : nodes.size() + SEPARATOR + (DATA - record);
        out.write(value >> 16);
        out.write(value >> 8);
        out.write(value);
      }
    }
    out.writeBytes(new byte[SEPARATOR]);
    out.writeBytes(data.toByteArray());
    out.writeBytes(MARKER);
    Map<String, Object> metadata = new LinkedHashMap<>();
    metadata.put("binary_format_major_version", 2);
    metadata.put("binary_format_minor_version", 0);
    metadata.put("build_epoch", 1_795_000_000L);
    metadata.put("database_type", databaseType);
    metadata.put("description", Map.of("en", "for tests"));
    metadata.put("ip_version", ipVersion);
    metadata.put("languages", List.of("en"));
    metadata.put("node_count", new Count(nodes.size()));
    metadata.put("record_size", 24);
    write(metadata, out);
    return out.toByteArray();
  }

  /**
   * Wraps a number that must be written as a 32-bit integer. A plain {@code Integer} is written as
   * a 16-bit integer.
   */
  private record Count(int value) {}

  private static void write(Object value, ByteArrayOutputStream out) {
    switch (value) {
      case String text -> {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        control(TEXT, bytes.length, out);
        out.writeBytes(bytes);
      }
      case Map<?, ?> map -> {
        control(MAP, map.size(), out);
        map.forEach((key, inside) -> {
          write(key, out);
          write(inside, out);
        });
      }
      case List<?> list -> {
        control(0, list.size(), out);
        out.write(EXTENDED_ARRAY);
        list.forEach(inside -> write(inside, out));
      }
      case Integer number -> number(UNSIGNED_16, number, 2, out);
      case Count count -> number(UNSIGNED_32, count.value(), 4, out);
      case Long number -> {
        control(0, Long.BYTES, out);
        out.write(EXTENDED_UNSIGNED_64);
        bigEndian(number, Long.BYTES, out);
      }
      default -> throw new IllegalArgumentException(value + " has no form here");
    }
  }

  private static void number(int type, long value, int bytes, ByteArrayOutputStream out) {
    control(type, bytes, out);
    bigEndian(value, bytes, out);
  }

  private static void bigEndian(long value, int bytes, ByteArrayOutputStream out) {
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
      out.write((int) (value >> shift));
    }
  }

  /**
   * Writes a control byte: three bits of type and five of size. A size of 29 or more needs another
   * byte.
   */
  private static void control(int type, int size, ByteArrayOutputStream out) {
    if (size >= 29 + 256) {
      throw new IllegalArgumentException("nothing here is so large: " + size);
    }
    out.write(type << 5 | Math.min(size, 29));
    if (size >= 29) {
      out.write(size - 29);
    }
  }
}
