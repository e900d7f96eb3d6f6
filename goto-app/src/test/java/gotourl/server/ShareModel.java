package gotourl.server;

import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which links had each source, campaign, code and title, and which links are private. It
 * takes the state of a link from the API, because other tests check what an edit does.
 */
final class ShareModel {
  static final String DEFAULT = "DEFAULT";
  static final String SHOP = "shop.example";
  static final String TEAM = "team.example";
  static final List<String> DOMAINS = List.of(DEFAULT, SHOP, TEAM);

  /** The campaign that is shared. Public links always have it. */
  static final String CAMPAIGN = "fall";

  /** Matches the results of {@link #newName}. */
  static final Pattern NAME = Pattern.compile("\\b(source|site|campaign|code|title)-\\d+");

  /** The number of example links that an aggregate has room for. */
  private static final int EXAMPLES = 8;

  record Url(String domain, String code) {
    String host() {
      return domain.equals(DEFAULT) ? "localhost" : domain;
    }

    String apiPath(String suffix) {
      return "links/" + code + suffix + "?domain=" + domain;
    }

    /** Returns the fields that identify the link in a row or a request. */
    String fields() {
      return "'shortCode':'%s','domain':'%s'".formatted(code, domain);
    }

    @Override
    public String toString() {
      return host() + "/" + code;
    }
  }

  static final class Link {
    final String title;

    /** Every short URL that the link has had. */
    final List<Url> urls = new ArrayList<>();

    /** The tags that the link has always had, as positions in {@link ShareModel#tags}. */
    final Set<Integer> keptTags = new HashSet<>(Set.of(0, 1, 2));

    Url url;
    List<String> aliases = List.of();
    List<String> previousCodes = List.of();
    List<String> tags = List.of();
    boolean isMarkedPrivate;
    boolean isTrashed;
    boolean isDeleted;
    boolean wasDeletedWhilePrivate;

    /** Whether the link, or a domain that it has been in, was ever private. */
    boolean wasEverPrivate;

    boolean wasReset;

    private Link(String title, Url url) {
      this.title = title;
      this.url = url;
    }

    /** Returns the destination, which tells whose redirect a visitor has got. */
    String target() {
      return "https://example.org/" + title;
    }

    @Override
    public String toString() {
      return title + " at " + url;
    }
  }

  /** A click. Its campaign may be empty. */
  record Click(Link link, String source, String campaign) {}

  /** The names of the tags. A renamed tag keeps its position. */
  final List<String> tags = new ArrayList<>(List.of("big", "small", "spare"));

  final Set<String> privateDomains = new HashSet<>();

  private final List<Link> links = new ArrayList<>();
  private final List<Click> clicks = new ArrayList<>();
  private final Map<String, List<Link>> holders = new HashMap<>();
  private int names;

  /** Returns a name that has not been used, such as {@code source-7}. */
  String newName(String kind) {
    return kind + "-" + ++names;
  }

  Link newLink(Url url) {
    Link link = new Link(newName("title"), url);
    links.add(link);
    holders.put(link.title, List.of(link));
    return link;
  }

  /** Returns the matching links, unless they are permanently deleted. */
  List<Link> links(Predicate<Link> test) {
    return links.stream().filter(link -> !link.isDeleted).filter(test).toList();
  }

  Link withTarget(String location) {
    return links.stream()
        .filter(link -> link.target().equals(location))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no link redirects to " + location));
  }

  /** Takes over a link's state from an API response. */
  void update(Link link, Map<String, @Nullable Object> json) {
    link.aliases = texts(json, "aliases");
    link.previousCodes =
        texts(json, "formerCodes").stream().filter(code -> !code.contains(":")).toList();
    link.tags = texts(json, "tags");
    link.keptTags.removeIf(tag -> !link.tags.contains(tags.get(tag)));
    link.isMarkedPrivate = Boolean.TRUE.equals(json.get("private"));
    link.isTrashed = JsonTree.text(json, "state").equals("binned");
    link.wasEverPrivate |= link.isMarkedPrivate;
    for (String code : Stream.concat(Stream.of(link.url.code), link.aliases.stream()).toList()) {
      holders.put(code, List.of(link));
      Url url = new Url(link.url.domain, code);
      if (!link.urls.contains(url)) {
        link.urls.add(url);
      }
    }
    // A stale server counts a click for a domain that the link has left.
    link.wasEverPrivate |= link.urls.stream().anyMatch(url -> privateDomains.contains(url.domain));
  }

  private static List<String> texts(Map<String, @Nullable Object> json, String name) {
    return json.get(name) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of();
  }

  void add(Click click) {
    clicks.add(click);
    for (String value : List.of(click.source, click.campaign)) {
      holders.computeIfAbsent(value, _ -> new ArrayList<>()).add(click.link);
    }
  }

  /** Returns the latest clicks. */
  List<Click> lastClicks(int count) {
    return clicks.subList(Math.max(0, clicks.size() - count), clicks.size());
  }

  boolean isPrivate(Link link) {
    return !link.isDeleted && (link.isMarkedPrivate || privateDomains.contains(link.url.domain));
  }

  boolean hasPrivateLinkOrDomain() {
    return !privateDomains.isEmpty() || links.stream().anyMatch(this::isSecret);
  }

  /** Returns the link of a code or title, or the link of each click with a source or campaign. */
  List<Link> holders(String name) {
    return holders.getOrDefault(name, List.of());
  }

  /** Returns whether only links that are private now had this name. */
  boolean isSecret(String name) {
    return holders(name).stream().allMatch(this::isSecret);
  }

  private boolean isSecret(Link link) {
    return isPrivate(link) || link.wasDeletedWhilePrivate;
  }

  /**
   * Returns the sources and campaigns that a share must name. Those are the values of its clicks on
   * links that have always been public, unless other links may have taken all places for examples.
   *
   * @param isCovered whether the share has covered the click at all times
   */
  List<String> publicValues(Predicate<Click> isCovered) {
    return clicks.stream()
        .filter(click -> !click.link.wasEverPrivate && !click.link.wasReset)
        .filter(click -> !click.link.isTrashed && !click.link.isDeleted)
        .filter(isCovered)
        .flatMap(click -> Stream.of(click.source, click.campaign))
        .filter(value -> NAME.matcher(value).matches() && holders(value).size() <= EXAMPLES)
        .distinct()
        .toList();
  }
}
