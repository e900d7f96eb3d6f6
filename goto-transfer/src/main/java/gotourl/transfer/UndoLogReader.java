package gotourl.transfer;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Reads an {@link UndoLog}, any number of times. An incomplete log ends at its last complete
 * record.
 */
final class UndoLogReader {

  /**
   * A link that the job saved.
   *
   * @param version the version that the job saved
   * @param isNew whether the job created the link, as opposed to changing it
   */
  record Saved(LinkKey key, long number, int version, boolean isNew) {}

  /**
   * A link that the job was about to save when it was killed.
   *
   * @param targetHash hash of the link's new target
   */
  record Announced(LinkKey key, int targetHash) {}

  /**
   * The start of a log.
   *
   * @param begun the start time of the job that wrote the log
   * @param isFull whether the log was emptied because it exceeded its limit
   */
  record LogHeader(Instant begun, long nextNumber, boolean isFull) {

    /** Reads the header and closes the stream. {@code name} describes the log in errors. */
    static LogHeader read(InputStream log, String name) throws IOException {
      try (DataInputStream in = open(log, name)) {
        return new LogHeader(
            Instant.ofEpochMilli(in.readLong()), in.readLong(), in.read() == UndoLog.FULL);
      } catch (EOFException e) {
        throw new IOException(name + " is truncated", e);
      }
    }
  }

  private final Path file;
  private final LogHeader header;

  /**
   * Reads the header.
   *
   * @throws IOException if the file is not an undo log; {@link java.nio.file.NoSuchFileException}
   *     if it is missing
   */
  UndoLogReader(Path file) throws IOException {
    this.file = file;
    this.header = LogHeader.read(Files.newInputStream(file), file.toString());
  }

  private static DataInputStream open(InputStream bytes, String name) throws IOException {
    try {
      DataInputStream in = new DataInputStream(new BufferedInputStream(bytes, 1 << 16));
      if (!Arrays.equals(in.readNBytes(UndoLog.MAGIC.length), UndoLog.MAGIC)) {
        throw new IOException(name + " is not an undo log");
      }
      return in;
    } catch (IOException e) {
      bytes.close();
      throw e;
    }
  }

  Instant begun() {
    return header.begun;
  }

  /** Returns a link number higher than that of every link that existed before the job. */
  long nextNumber() {
    return header.nextNumber;
  }

  /** Whether the log was emptied because it exceeded its limit. */
  boolean isFull() {
    return header.isFull;
  }

  /**
   * Passes each saved link to {@code each}, and returns the announced links that have no outcome.
   */
  List<Announced> read(Consumer<Saved> each) throws IOException {
    return read(Files.newInputStream(file), file.toString(), each);
  }

  /** Reads a log like {@link #read(Consumer)}, and closes the stream. */
  static List<Announced> read(InputStream log, String name, Consumer<Saved> each)
      throws IOException {
    Queue<Announced> announced = new ArrayDeque<>();
    try (DataInputStream in = open(log, name)) {
      in.readLong();
      in.readLong();
      long number = 0;
      for (int kind = in.read(); kind >= UndoLog.ANNOUNCED; kind = in.read()) {
        if (kind == UndoLog.ANNOUNCED) {
          int domain = (int) Varint.read(in::readByte);
          announced.add(new Announced(key(domain, in), in.readInt()));
          continue;
        }
        Announced first = announced.peek();
        if (first == null || kind > UndoLog.RENAMED) {
          break; // The log is damaged, so nothing after this point can be trusted.
        }
        if (kind != UndoLog.UNCHANGED) {
          number += Varint.fromZigzag(Varint.read(in::readByte));
          int version = (int) Varint.read(in::readByte);
          LinkKey key = kind == UndoLog.RENAMED ? key(first.key.domain(), in) : first.key;
          each.accept(new Saved(key, number, version, kind != UndoLog.CHANGED));
        }
        announced.remove();
      }
    } catch (EOFException | MalformedRecordException e) {
      return List.copyOf(announced);
    }
    return List.copyOf(announced);
  }

  private static LinkKey key(int domain, DataInputStream in) throws IOException {
    byte[] code = new byte[in.readUnsignedByte()];
    in.readFully(code);
    // The code is already normalized, so it does not matter whether the domain is case-sensitive.
    return LinkKey.ofStored(new DomainKey(domain, false), new String(code, StandardCharsets.UTF_8));
  }
}
