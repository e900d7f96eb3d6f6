package gotourl.cli.remote;

import gotourl.access.UserProfile;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ApiClient.PageReader;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks up the users of a server. Every request requires the admin scope. */
public record UserLookup(ApiClient api) {

  public static final String PATH = "users";

  /** The largest page that the API returns. */
  private static final int PAGE_SIZE = 200;

  private static final int MAX_CANDIDATES_SHOWN = 10;

  /** A user as the API returns them. */
  public record Account(Map<String, @Nullable Object> json) {

    public String number() {
      return JsonTree.text(json, "number");
    }

    public String name() {
      return JsonTree.text(json, "name");
    }

    public String email() {
      return JsonTree.text(json, "email");
    }

    public String signIn() {
      return JsonTree.text(json, "signIn");
    }

    public List<Map<String, @Nullable Object>> keys() {
      return JsonTree.objects(json.get("keys"));
    }

    public List<Map<String, @Nullable Object>> passkeys() {
      return JsonTree.objects(json.get("passkeys"));
    }

    public boolean hasTwoFactor() {
      return Boolean.TRUE.equals(json.get("twoFactor"));
    }

    boolean hasEmail(String email) {
      return !email().isEmpty()
          && UserProfile.normalize(email()).equals(UserProfile.normalize(email));
    }

    /** Returns whether this is the user's ID, email address, name or single sign-on subject. */
    boolean isCalled(String text) {
      return hasEmail(text)
          || text.equals(json.get("id"))
          || text.equals(name())
          || UserProfile.normalize(text).equals(json.get("subject"));
    }

    public String path() {
      return PATH + "/" + number();
    }

    public String description() {
      return "user " + number() + " (" + (email().isEmpty() ? name() : email()) + ")";
    }
  }

  /** Reads the users who match a search and are in a group. Both may be empty. */
  public void forEachPage(String search, String group, PageReader reader) throws CommandException {
    Map<String, List<String>> query = new LinkedHashMap<>();

    if (!search.isEmpty()) {
      query.put("search", List.of(search));
    }
    if (!group.isEmpty()) {
      query.put("group", List.of(group));
    }
    api.readPages(PATH, PATH, query, PAGE_SIZE, Integer.MAX_VALUE, reader);
  }

  /** Returns the one user with this number, ID, email address or name. */
  public Account get(String user) throws CommandException {
    if (user.matches("[0-9]{1,10}")) {
      return new Account(api.get(PATH + "/" + user).object());
    }
    List<Account> found = search(user, account -> account.isCalled(user));
    if (found.isEmpty()) {
      throw new CommandException(
          "no user has the email address, name or ID \"%s\"; run \"goto users\" to list them"
              .formatted(user));
    }
    if (found.size() > 1) {
      throw CommandException.usageError(
          "\"%s\" matches %d users; specify the number instead: %s"
              .formatted(
                  user,
                  found.size(),
                  found.stream()
                      .limit(MAX_CANDIDATES_SHOWN)
                      .map(account -> account.number() + " (" + account.signIn() + ")")
                      .collect(Collectors.joining(", "))));
    }
    return found.getFirst();
  }

  /** Returns the users who have exactly this name, or this email address in any case. */
  public List<Account> withNameOrEmail(String text) throws CommandException {
    return search(text, account -> account.name().equals(text) || account.hasEmail(text));
  }

  private List<Account> search(String text, Predicate<Account> filter) throws CommandException {
    List<Account> found = new ArrayList<>();
    forEachPage(
        text,
        "",
        page -> page.list(PATH).stream().map(Account::new).filter(filter).forEach(found::add));
    return found;
  }
}
