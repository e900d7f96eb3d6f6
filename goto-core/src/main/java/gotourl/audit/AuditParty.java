package gotourl.audit;

import gotourl.access.Credential;
import gotourl.access.Ownership;
import gotourl.json.JsonTree;
import gotourl.link.SearchText;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The actor or target of an event, as it was at that time.
 *
 * @param number the number of a user or API key, or 0
 */
public record AuditParty(String type, int number, String name) {

  public static final AuditParty ANONYMOUS = new AuditParty("anonymous", 0, "");

  /** A command that works directly on the stored data. */
  public static final AuditParty COMMAND = new AuditParty("cli", 0, "");

  /** The filters that select a type, so that "key" does not find a user named Mickey. */
  private static final Set<String> TYPES =
      Set.of("anonymous", "cli", "user", "key", "domain", "webhook", "server");

  public static AuditParty user(int number, String name) {
    return new AuditParty("user", number, name);
  }

  public static AuditParty key(int number, String name) {
    return new AuditParty("key", number, name);
  }

  public static AuditParty domain(String name) {
    return new AuditParty("domain", 0, name);
  }

  public static AuditParty webhook(String id) {
    return new AuditParty("webhook", 0, id);
  }

  /** Returns a server by its host name, which may be empty. */
  public static AuditParty server(String name) {
    return new AuditParty("server", 0, name);
  }

  /** Returns the user or API key. A personal API key counts as its user. */
  public static AuditParty of(Credential credential) {
    return credential.ownership().equals(Ownership.NONE)
        ? key(credential.number(), credential.name())
        : user(credential.number(), credential.name());
  }

  /**
   * Returns whether a filter is this party's number, or else its name or type in any case. A user
   * or API key also matches parts of its name, as in a search for links.
   */
  boolean matches(String filter) {
    if (filter.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return number > 0 && filter.equals(Integer.toString(number));
    }
    return filter.equalsIgnoreCase(name)
        || filter.equalsIgnoreCase(type)
        || (number > 0 && nameHasWords(SearchText.fold(filter)));
  }

  private boolean nameHasWords(String words) {
    return !words.isBlank()
        && !TYPES.contains(words)
        && Stream.of(words.split(" ")).allMatch(SearchText.fold(name)::contains);
  }

  static AuditParty parse(@Nullable Object json) {
    if (json instanceof Map<?, ?> members
        && members.get("type") instanceof String type
        && members.get("name") instanceof String name) {
      String number = JsonTree.text(members, "number");
      return new AuditParty(type, number.isEmpty() ? 0 : Integer.parseInt(number), name);
    }
    throw new IllegalArgumentException("an actor or target must have a type and a name");
  }
}
