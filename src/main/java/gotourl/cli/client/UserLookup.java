package gotourl.cli.client;

import gotourl.access.UserProfile;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Looks up the users of a server. Every request requires the admin scope. */
record UserLookup(ApiClient api) {

  static final String PATH = "users";

  /** The largest page that the API returns. */
  private static final int PAGE_SIZE = 200;

  /** A user as the API returns them. */
  record Account(Map<String, @Nullable Object> json) {

    String number() {
      return JsonTree.text(json, "number");
    }

    String name() {
      return JsonTree.text(json, "name");
    }

    String email() {
      return JsonTree.text(json, "email");
    }

    List<Map<String, @Nullable Object>> keys() {
      return JsonTree.objects(json.get("keys"));
    }

    List<Map<String, @Nullable Object>> passkeys() {
      return JsonTree.objects(json.get("passkeys"));
    }

    boolean hasEmail(String email) {
      return UserProfile.normalize(email()).equals(UserProfile.normalize(email));
    }

    String path() {
      return PATH + "/" + number();
    }

    String description() {
      return "user " + number() + " (" + email() + ")";
    }
  }

  interface PageReader {
    void read(HttpReply page) throws CommandException;
  }

  /** Reads the users whose name or email address contains a text, which may be empty. */
  void forEachPage(String search, PageReader reader) throws CommandException {
    Map<String, List<String>> query = new LinkedHashMap<>();
    query.put("limit", List.of(Integer.toString(PAGE_SIZE)));
    if (!search.isEmpty()) {
      query.put("search", List.of(search));
    }
    String next;
    do {
      HttpReply page = api.get(PATH + ApiClient.query(query));
      reader.read(page);
      next = JsonTree.text(page.object(), "next");
      query.put("cursor", List.of(next));
    } while (!next.isEmpty());
  }

  /** Returns the user with this number or email address. */
  Account get(String user) throws CommandException {
    if (user.matches("[0-9]{1,10}")) {
      return new Account(api.get(PATH + "/" + user).object());
    }
    if (!UserProfile.isEmail(user.strip())) {
      throw CommandException.usageError(
          "\""
              + user
              + "\" is not a user's number or email address; run \"goto users\" to list them");
    }
    List<Account> found = search(user, account -> account.hasEmail(user));
    if (found.isEmpty()) {
      throw new CommandException(
          "no user has the email address \"" + user + "\"; run \"goto users\" to list them");
    }
    return found.getFirst();
  }

  /** Returns the users who have exactly this name, or this email address in any case. */
  List<Account> withNameOrEmail(String text) throws CommandException {
    return search(text, account -> account.name().equals(text) || account.hasEmail(text));
  }

  private List<Account> search(String text, Predicate<Account> filter) throws CommandException {
    List<Account> found = new ArrayList<>();
    forEachPage(
        text,
        page -> page.list(PATH).stream().map(Account::new).filter(filter).forEach(found::add));
    return found;
  }
}
