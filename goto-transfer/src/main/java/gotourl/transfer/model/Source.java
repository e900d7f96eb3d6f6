package gotourl.transfer.model;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the rows of an import source one by one, in bounded memory. */
public interface Source extends Closeable {

  /** The next row, or {@code null} at the end. */
  @Nullable Row next() throws IOException;

  /** Releases the source's own resources, but not the stream that it reads. */
  @Override
  default void close() throws IOException {}
}
