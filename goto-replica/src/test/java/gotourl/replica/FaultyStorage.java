package gotourl.replica;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A storage in memory whose requests can fail before or after they take effect. */
final class FaultyStorage implements ObjectStorage {

  final NavigableMap<String, byte[]> objects = new TreeMap<>();

  /** The writes and deletions so far, as the method and the start of the key. */
  final List<String> writes = new ArrayList<>();

  /** Decides before and after each request whether it fails. */
  BooleanSupplier fails = () -> false;

  /** Runs before each listing of the data. */
  Runnable beforeListing = () -> {};

  boolean ignoresConditions;
  boolean isFull;

  private void mayFail() throws IOException {
    if (fails.getAsBoolean()) {
      throw new IOException("injected failure");
    }
  }

  @Override
  public synchronized Optional<Stored> get(String key) throws IOException {
    mayFail();
    return Optional.ofNullable(objects.get(key))
        .map(content -> new Stored(content, versionOf(key)));
  }

  private String versionOf(String key) {
    return objects.containsKey(key) ? Integer.toString(Arrays.hashCode(objects.get(key))) : ABSENT;
  }

  @Override
  public synchronized String version(String key) throws IOException {
    mayFail();
    return versionOf(key);
  }

  @Override
  public synchronized void put(String key, byte[] content) throws IOException {
    mayFail();
    if (isFull) {
      throw new IOException("the bucket is full");
    }
    objects.put(key, content);
    writes.add("PUT " + key.replaceFirst("/.*", ""));
    mayFail();
  }

  @Override
  public synchronized Optional<String> putIf(String key, byte[] content, String version)
      throws IOException {
    if (!ignoresConditions && !versionOf(key).equals(version)) {
      return Optional.empty();
    }
    put(key, content);
    // A client that repeats the request after a lost response is told that the condition failed.
    return fails.getAsBoolean() ? Optional.empty() : Optional.of(versionOf(key));
  }

  @Override
  public Map<String, Long> list(String directory) throws IOException {
    if (directory.equals(Replica.DATA)) {
      beforeListing.run();
    }
    synchronized (this) {
      mayFail();
      Map<String, Long> sizes = new HashMap<>();
      objects
          .subMap(directory, directory + "~")
          .forEach((key, content) ->
              sizes.put(key.substring(directory.length()), (long) content.length));
      return sizes;
    }
  }

  @Override
  public synchronized void delete(String key) throws IOException {
    mayFail();
    objects.remove(key);
    writes.add("DELETE " + key.replaceFirst("/.*", ""));
  }

  @Override
  public void close() {}
}
