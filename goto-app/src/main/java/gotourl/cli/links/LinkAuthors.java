package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.remote.ApiKeyNames;
import gotourl.cli.remote.UserLookup;
import gotourl.cli.remote.UserLookup.Account;
import gotourl.console.CommandException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The authors in a link's history. An author is an API key or a user, whose numbers come from one
 * sequence. Their names require the admin scope.
 */
final class LinkAuthors {

  private final ApiKeyNames keys;
  private final Map<String, Account> users = new HashMap<>();

  private LinkAuthors(ApiKeyNames keys) {
    this.keys = keys;
  }

  /** Fetches the authors with these numbers, as far as the caller may see them. */
  static LinkAuthors of(ApiClient api, Collection<String> numbers) throws CommandException {
    LinkAuthors authors = new LinkAuthors(ApiKeyNames.ifAllowed(api));
    for (String number : numbers) {
      if (authors.keys.name(number).isEmpty()) {
        findUser(api, number).ifPresent(user -> authors.users.put(number, user));
      }
    }
    return authors;
  }

  /** Returns empty if the user has been deleted or the caller lacks the admin scope. */
  private static Optional<Account> findUser(ApiClient api, String number) throws CommandException {
    Optional<HttpReply> user = api.find(UserLookup.PATH + "/" + number, 403, 404);
    return user.isPresent() ? Optional.of(new Account(user.get().object())) : Optional.empty();
  }

  /** Returns a description of each author with this name or email address, by number. */
  static Map<String, String> named(ApiClient api, String name) throws CommandException {
    Map<String, String> authors = new LinkedHashMap<>();
    ApiKeyNames.of(api).withName(name).forEach(key -> authors.put(key.number(), key.description()));
    new UserLookup(api)
        .withNameOrEmail(name)
        .forEach(user -> authors.put(user.number(), user.description()));
    return authors;
  }

  /** Returns "user" or "secret", or "author" if the caller cannot find out which it is. */
  String kind(String number) {
    if (users.containsKey(number) || keys.isProxyUser(number)) {
      return "user";
    }
    return keys.name(number).isPresent() ? "secret" : "author";
  }

  /** Returns a name such as {@code deploy, revoked} or {@code Ada <ada@example.org>}. */
  Optional<String> name(String number) {
    return Optional.ofNullable(users.get(number))
        .map(user -> user.name() + (user.email().isEmpty() ? "" : " <" + user.email() + ">"))
        .or(() -> keys.name(number));
  }
}
