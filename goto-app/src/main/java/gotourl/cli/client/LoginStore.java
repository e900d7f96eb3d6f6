package gotourl.cli.client;

import gotourl.access.ApiKey;
import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.json.JsonTree;
import gotourl.link.url.BaseUrl;
import gotourl.server.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the API keys of {@code goto login} in {@code logins.json} in the user's configuration
 * directory. The file is a JSON object that maps server URLs to keys. The last entry is the default
 * server.
 */
public record LoginStore(Path directory) {

  static final String FILE = "logins.json";

  public Path file() {
    return directory.resolve(FILE);
  }

  Optional<ApiKey> find(BaseUrl server) throws CommandException {
    return Optional.ofNullable(read().get(key(server)));
  }

  /** Returns the server that the user most recently logged in to. */
  public Optional<BaseUrl> last() throws CommandException {
    return read().keySet().stream().reduce((_, next) -> next).map(BaseUrl::parse);
  }

  /** Stores an API key, replacing any previous one, and makes its server the default. */
  public void put(BaseUrl server, ApiKey secret) throws CommandException {
    Map<String, ApiKey> logins = read();
    logins.remove(key(server));
    logins.put(key(server), secret);
    write(logins);
  }

  /** Deletes the API key for this server. Returns false if there is none. */
  public boolean remove(BaseUrl server) throws CommandException {
    Map<String, ApiKey> logins = read();
    if (logins.remove(key(server)) == null) {
      return false;
    }
    write(logins);
    return true;
  }

  /** Normalizes a server URL by dropping the default port, so that equivalent URLs match. */
  private static String key(BaseUrl server) {
    String origin = server.origin();
    String usualPort = server.scheme().equals("https") ? ":443" : ":80";
    int end = origin.endsWith(usualPort) ? origin.length() - usualPort.length() : origin.length();
    return origin.substring(0, end) + server.path();
  }

  private Map<String, ApiKey> read() throws CommandException {
    try {
      Map<String, ApiKey> logins = new LinkedHashMap<>();
      if (JsonInput.parse(Files.readString(file())) instanceof Map<?, ?> members) {
        for (Map.Entry<String, ?> login : JsonTree.members(members).entrySet()) {
          BaseUrl server = BaseUrl.parse(login.getKey());
          ApiKey secret =
              ApiKey.parse(JsonTree.display(login.getValue()))
                  .orElseThrow(() ->
                      new CommandException(
                          "the entry for " + login.getKey() + " is not a valid API key"));
          logins.put(key(server), secret);
        }
        return logins;
      }
      throw new CommandException("the file does not contain a JSON object");
    } catch (NoSuchFileException e) {
      return new LinkedHashMap<>();
    } catch (IOException | CommandException | IllegalArgumentException e) {
      throw new CommandException(
          file() + " cannot be read: " + e.getMessage() + "; delete it and log in again", e);
    }
  }

  private void write(Map<String, ApiKey> logins) throws CommandException {
    Map<String, String> members = new LinkedHashMap<>();
    logins.forEach((server, secret) -> members.put(server, secret.reveal()));
    try {
      PrivateFile.write(directory, FILE, JsonTree.write(members) + "\n");
    } catch (IOException e) {
      throw new CommandException(file() + " cannot be written: " + e.getMessage(), e);
    }
  }
}
