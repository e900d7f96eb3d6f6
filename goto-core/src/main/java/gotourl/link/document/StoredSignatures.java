package gotourl.link.document;

import static gotourl.concurrent.Blocking.await;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The values of the API keys that accept time-limited tokens of YOURLS. Such a token cannot be
 * checked against a hash. A value grants nothing unless its API key exists. Changes may block.
 */
public final class StoredSignatures {
  /** The limit on values, because a token does not name its key and is checked against each. */
  public static final int MAX_COUNT = 100;

  private static final String PREFIX = DocumentStore.SIGNATURE_PREFIX;
  private static final String VALUE = "signature";

  private final DocumentStore documents;

  public StoredSignatures(DocumentStore documents) {
    this.documents = documents;
  }

  static boolean isWellFormed(String name, String body) {
    return name.startsWith(PREFIX) && parse(body).isPresent();
  }

  public List<String> values() {
    return documents.withPrefix(PREFIX).values().stream()
        .flatMap(body -> parse(body).stream())
        .toList();
  }

  public boolean contains(String fingerprint) {
    return documents.all().containsKey(PREFIX + fingerprint);
  }

  public DocumentStore.Outcome save(String fingerprint, String value) {
    return await(documents.put(PREFIX + fingerprint, JsonTree.write(Map.of(VALUE, value))));
  }

  public DocumentStore.Outcome delete(String fingerprint) {
    return await(documents.delete(PREFIX + fingerprint));
  }

  private static Optional<String> parse(String body) {
    return Optional.ofNullable(JsonReader.stringMembers(body).get(VALUE));
  }
}
