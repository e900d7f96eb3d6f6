package gotourl.cli.remote;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The names of a server's API keys, including revoked ones. */
public final class ApiKeyNames {

  public record Named(String number, String name, boolean isRevoked, boolean isProxyUser) {

    public String description() {
      return "API key " + number + " (" + name + (isRevoked ? ", revoked)" : ")");
    }
  }

  private final List<Named> all = new ArrayList<>();
  private final Map<String, Named> byNumber = new HashMap<>();

  private ApiKeyNames() {}

  /** Fetches the names of all API keys. The request requires the admin scope. */
  public static ApiKeyNames of(ApiClient api) throws CommandException {
    return of(api.get("secrets"));
  }

  /** Fetches the API key names, or returns an empty result without the admin scope. */
  public static ApiKeyNames ifAllowed(ApiClient api) throws CommandException {
    Optional<HttpReply> reply = api.find("secrets", 403, 404);
    return reply.isPresent() ? of(reply.get()) : new ApiKeyNames();
  }

  private static ApiKeyNames of(HttpReply reply) throws CommandException {
    ApiKeyNames names = new ApiKeyNames();
    for (String list : List.of("secrets", "revoked")) {
      for (Map<String, @Nullable Object> secret : reply.list(list)) {
        Named named =
            new Named(
                JsonTree.text(secret, "number"),
                JsonTree.text(secret, "name"),
                list.equals("revoked"),
                Boolean.TRUE.equals(secret.get("proxyUser")));
        names.all.add(named);
        names.byNumber.put(named.number, named);
      }
    }
    return names;
  }

  /**
   * Returns the name of the API key that made a change, such as {@code anna} or {@code anna,
   * revoked}.
   */
  public Optional<String> name(String number) {
    return Optional.ofNullable(byNumber.get(number))
        .map(named -> named.name + (named.isRevoked ? ", revoked" : ""));
  }

  public boolean isProxyUser(String number) {
    return Optional.ofNullable(byNumber.get(number)).filter(Named::isProxyUser).isPresent();
  }

  /** Returns all API keys with this name, active ones first. */
  public List<Named> withName(String name) {
    return all.stream().filter(each -> each.name.equals(name)).toList();
  }

  public List<Named> active(String name) {
    return withName(name).stream().filter(each -> !each.isRevoked).toList();
  }
}
