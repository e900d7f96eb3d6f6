package gotourl.store.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Writes and reads one type of value in a snapshot. Readers trust their input. */
record SnapshotCodec<T>(Encoder<T> encoder, Decoder<T> decoder) {

  interface Encoder<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  interface Decoder<T> {
    T read(DataInputStream in) throws IOException;
  }

  static final SnapshotCodec<Boolean> BOOLEAN =
      new SnapshotCodec<>(DataOutputStream::writeBoolean, DataInputStream::readBoolean);
  static final SnapshotCodec<Integer> INT =
      new SnapshotCodec<>(DataOutputStream::writeInt, DataInputStream::readInt);
  static final SnapshotCodec<String> TEXT =
      new SnapshotCodec<>(
          (out, text) -> {
            byte[] bytes = text.getBytes(UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
          },
          in -> new String(in.readNBytes(in.readInt()), UTF_8));

  void write(DataOutputStream out, T value) throws IOException {
    encoder.write(out, value);
  }

  T read(DataInputStream in) throws IOException {
    return decoder.read(in);
  }

  /** Returns a codec for a type that is stored as this one. */
  <U> SnapshotCodec<U> map(Function<T, U> fromStored, Function<U, T> toStored) {
    return new SnapshotCodec<>(
        (out, value) -> write(out, toStored.apply(value)), in -> fromStored.apply(read(in)));
  }

  SnapshotCodec<List<T>> list() {
    return new SnapshotCodec<>(
        (out, items) -> {
          out.writeInt(items.size());
          for (T item : items) {
            write(out, item);
          }
        },
        in -> {
          List<T> items = new ArrayList<>();
          for (int left = in.readInt(); left > 0; left--) {
            items.add(read(in));
          }
          return items;
        });
  }

  SnapshotCodec<Optional<T>> optional() {
    return list().map(items -> items.stream().findFirst(), value -> value.stream().toList());
  }
}
