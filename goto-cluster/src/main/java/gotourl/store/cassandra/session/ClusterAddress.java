package gotourl.store.cassandra.session;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings for a cluster, parsed from a URL such as this:
 *
 * <pre>
 * cassandra://host1,host2:9043/keyspace?dc=dc1&amp;user=goto&amp;password-file=/etc/goto/password&amp;tls=true
 * </pre>
 *
 * @param contacts the contact points, as {@code host:port}
 * @param keyspace the keyspace name, in lower case
 * @param datacenter the local datacenter, or empty to infer it from the contact points
 * @param passwordFile a file whose first line is the user's password
 * @param tls whether to connect over TLS, using the JVM's trust store
 * @param timeout the request timeout
 */
public record ClusterAddress(
    List<String> contacts,
    String keyspace,
    Optional<String> datacenter,
    Optional<String> user,
    Optional<Path> passwordFile,
    boolean tls,
    Duration timeout) {

  /** The URL scheme that distinguishes a cluster from a data directory. */
  public static final String SCHEME = "cassandra";

  /**
   * The default request timeout. It exceeds the 1.8 s after which Cassandra itself times out a
   * contended compare-and-set.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int PORT = 9042;
  private static final int MAX_PORT = 65_535;
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+]");
  private static final Pattern KEYSPACE = Pattern.compile("[a-z][a-z0-9_]{0,47}");

  public ClusterAddress {
    contacts = List.copyOf(contacts);
  }

  /**
   * Parses the URL.
   *
   * @throws IllegalArgumentException if the URL is invalid. The message is meant for users and
   *     omits the values of query parameters.
   */
  public static ClusterAddress parse(String text) {
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("must have the form cassandra://host1,host2/keyspace", e);
    }
    String authority = url.getRawAuthority();
    String path = url.getRawPath() == null ? "" : url.getRawPath();
    if (!SCHEME.equals(url.getScheme()) || authority == null || url.getRawFragment() != null) {
      throw new IllegalArgumentException("must have the form cassandra://host1,host2/keyspace");
    }
    String keyspace = path.startsWith("/") ? path.substring(1) : path;
    if (!KEYSPACE.matcher(keyspace).matches()) {
      throw new IllegalArgumentException(
          "must have a keyspace name (a-z, 0-9 and _) after the hosts, as in "
              + "cassandra://host/goto");
    }
    Query query = new Query(url.getRawQuery());
    if (query.passwordFile != null && query.user == null) {
      throw new IllegalArgumentException("has a password-file parameter but no user parameter");
    }
    return new ClusterAddress(
        Arrays.stream(authority.split(",", -1)).map(ClusterAddress::contact).toList(),
        keyspace,
        Optional.ofNullable(query.datacenter),
        Optional.ofNullable(query.user),
        Optional.ofNullable(query.passwordFile),
        query.tls,
        query.timeout);
  }

  private static String contact(String text) {
    int colon = text.lastIndexOf(':');
    boolean hasPort = colon > text.lastIndexOf(']');
    String host = hasPort ? text.substring(0, colon) : text;
    String port = hasPort ? text.substring(colon + 1) : String.valueOf(PORT);
    if (!HOST.matcher(host).matches()
        || !port.matches("[0-9]{1,5}")
        || Integer.parseInt(port) > MAX_PORT) {
      throw new IllegalArgumentException(
          text.contains("@")
              ? "must not contain a password; use the parameters user and password-file instead"
              : "\"" + text + "\" is not a valid host or host:port");
    }
    return host + ":" + port;
  }

  /** Returns the hosts and keyspace, for use in messages. */
  @Override
  public String toString() {
    List<String> hosts = new ArrayList<>();
    for (String contact : contacts) {
      hosts.add(
          contact.endsWith(":" + PORT) ? contact.substring(0, contact.lastIndexOf(':')) : contact);
    }
    return SCHEME + "://" + String.join(",", hosts) + "/" + keyspace;
  }

  private static final class Query {

    private @Nullable String datacenter;
    private @Nullable String user;
    private @Nullable Path passwordFile;
    private boolean tls;
    private Duration timeout = TIMEOUT;

    Query(@Nullable String raw) {
      for (String part : raw == null ? new String[0] : raw.split("&", -1)) {
        int equals = part.indexOf('=');
        String name = equals < 0 ? part : part.substring(0, equals);
        String value = URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8);
        if (equals < 0 || value.isEmpty()) {
          throw new IllegalArgumentException("has no value for the parameter " + name);
        }
        read(name, value);
      }
    }

    private void read(String name, String value) {
      switch (name) {
        case "dc" -> datacenter = value;
        case "user" -> user = value;
        case "password-file" -> passwordFile = Path.of(value);
        case "tls" -> {
          if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("must have tls=true or tls=false");
          }
          tls = value.equals("true");
        }
        case "timeout" -> {
          if (!value.matches("[1-9][0-9]?s")) {
            throw new IllegalArgumentException("must have a timeout between 1s and 99s");
          }
          timeout = Duration.ofSeconds(Integer.parseInt(value.substring(0, value.length() - 1)));
        }
        default ->
            throw new IllegalArgumentException(
                "has an unknown parameter \""
                    + name
                    + "\"; use dc, user, password-file, tls or timeout");
      }
    }
  }
}
