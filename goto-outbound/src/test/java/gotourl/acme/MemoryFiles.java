package gotourl.acme;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A file store in memory that can fail, and that several managers can share. */
final class MemoryFiles implements FileStore {

  final Map<String, String> texts = new TreeMap<>();
  boolean fails;
  boolean isFull;
  boolean isShared;
  boolean isLocked;
  private long changes;

  private void check() throws IOException {
    if (fails) {
      throw new IOException("no space left");
    }
  }

  @Override
  public List<String> names() throws IOException {
    check();
    return List.copyOf(texts.keySet());
  }

  @Override
  public Optional<String> read(String name) throws IOException {
    check();
    return Optional.ofNullable(texts.get(name));
  }

  @Override
  public void write(String name, String text) throws IOException {
    check();
    if (isFull) {
      throw new IOException("no space left");
    }
    texts.put(name, text);
    changes++;
  }

  @Override
  public void delete(String name) throws IOException {
    check();
    texts.remove(name);
    changes++;
  }

  @Override
  public long revision() {
    return isShared ? changes : 0;
  }

  @Override
  public boolean tryLock() {
    boolean isFree = !isLocked;
    isLocked = true;
    return isFree;
  }

  @Override
  public void unlock() {
    isLocked = false;
  }
}
