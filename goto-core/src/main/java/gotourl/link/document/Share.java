package gotourl.link.document;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.service.SharedCode;
import gotourl.owner.Owner;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Public, read-only access to the click totals of a selection within a set of domains.
 *
 * @param token the secret part of the share's URL, in hexadecimal. It starts with the {@link #id}.
 * @param domains the names of the domains, because imports change their numbers, or empty for all
 * @param zone the time zone of the days. It is fixed, because comparing the days of two zones would
 *     reveal the time of a click.
 * @param password the password that readers need in addition to the token
 */
public record Share(
    String token,
    Subject subject,
    Set<String> domains,
    ZoneId zone,
    Instant created,
    Creator creator,
    Presentation presentation,
    Optional<PasswordHash> password) {

  static final String PREFIX = SharedCode.PREFIX;

  /**
   * The members that can hold the token. A version ignores a share whose member it does not know,
   * so it cannot show a share without its password or outside its domains.
   */
  private static final String TOKEN_0_3 = "token";

  private static final String TOKEN_0_5 = "token2";
  private static final String TOKEN_0_6 = "token3";

  private static final String WHOLE_DOMAIN = "wholeDomain";
  private static final String DOMAINS = "domains";

  private static final int ID_BYTES = 6;
  private static final int SECRET_BYTES = 16;
  private static final Pattern TOKEN =
      Pattern.compile("[0-9a-f]{" + 2 * (ID_BYTES + SECRET_BYTES) + "}");

  public Share {
    domains = Set.copyOf(domains);
  }

  /** Selects clicks within the domains of a share. */
  public sealed interface Subject {}

  /**
   * A link. Its number is not used, because that changes with the code and in an import.
   *
   * @param code the link's current code, or a previous one
   * @param created tells the link from a later one with the same code
   * @param owner the owner that the link must have, or {@link Owner#NONE} for any. It keeps a
   *     member from seeing a link through a share after giving the link away.
   */
  public record OfLink(String domain, String code, Instant created, Owner owner)
      implements Subject {}

  public record OfTag(TagName tag) implements Subject {}

  /** The clicks with one {@code utm_campaign}. Its document has neither a tag nor a link. */
  public record OfCampaign(String name) implements Subject {}

  /** All links. A share with this subject always names its domains. */
  public record OfAllLinks() implements Subject {}

  /** Returns all shares, newest first, including those whose link has been deleted. */
  public static List<Share> all(DocumentStore documents) {
    return documents.withPrefix(PREFIX).values().stream()
        .flatMap(body -> parse(body).stream())
        .sorted(Comparator.comparing(Share::created).reversed())
        .toList();
  }

  /**
   * The user or API key that created a share, or the owner to whom it was handed over.
   *
   * @param id {@code user:ID}, {@code group:NAME} or {@code key:NUMBER}
   * @param name the name at that time, which still identifies a deleted user
   */
  public record Creator(String id, String name) {

    /** The creator of a share whose document names none. */
    public static final Creator UNKNOWN = new Creator("", "");

    private static final String KEY = "key:";

    /** Returns the user, or the API key with this number if there is no user. */
    public static Creator of(Owner user, int number, String name) {
      return new Creator(user.isNone() ? KEY + number : user.text(), name);
    }

    public boolean isKey() {
      return id.startsWith(KEY);
    }
  }

  public static Share create(
      Subject subject,
      Set<String> domains,
      ZoneId zone,
      Presentation presentation,
      Optional<PasswordHash> password,
      Creator creator,
      Instant now,
      RandomGenerator random) {
    byte[] token = new byte[ID_BYTES + SECRET_BYTES];
    random.nextBytes(token);
    return new Share(
        HexFormat.of().formatHex(token),
        subject,
        domains,
        zone,
        now.truncatedTo(ChronoUnit.MILLIS),
        creator,
        presentation,
        password);
  }

  public Share withSubject(Subject other) {
    return new Share(token, other, domains, zone, created, creator, presentation, password);
  }

  Share withCreator(Creator other) {
    return new Share(token, subject, domains, zone, created, other, presentation, password);
  }

  private Share withDomains(Set<String> names) {
    return new Share(token, subject, names, zone, created, creator, presentation, password);
  }

  /** Keeps the named domains that pass a test. Returns empty if the share loses all of them. */
  public Optional<Share> retainDomains(Predicate<String> test) {
    Set<String> kept = domains.stream().filter(test).collect(Collectors.toSet());
    return kept.isEmpty() && !domains.isEmpty() ? Optional.empty() : Optional.of(withDomains(kept));
  }

  /**
   * Applies a user's domain limit, where an empty set allows all domains. A link's share works
   * while the link is within the limit. Any other share is empty unless the limit covers all of it.
   */
  Optional<Share> within(Set<String> limit) {
    if (limit.isEmpty()) {
      return Optional.of(this);
    }
    Optional<Share> narrowed =
        domains.isEmpty() ? Optional.of(withDomains(limit)) : retainDomains(limit::contains);
    return subject instanceof OfLink ? narrowed : narrowed.filter(this::equals);
  }

  public boolean includesDomain(String name) {
    return domains.isEmpty() || domains.contains(name);
  }

  /** Returns the name of the domain if the share has exactly one. */
  public Optional<String> onlyDomain() {
    return domains.stream().findAny().filter(_ -> domains.size() == 1);
  }

  /** Returns the name of the domain if this shares all links of exactly one. */
  public Optional<String> wholeDomain() {
    return onlyDomain().filter(_ -> subject instanceof OfAllLinks);
  }

  boolean isCreatedBy(Owner owner) {
    return !owner.isNone() && creator.id.equals(owner.text());
  }

  public boolean hasSameCreatorAs(Share other) {
    return creator.id.equals(other.creator.id);
  }

  /** Returns the name of this share in the API, which is not secret. */
  public String id() {
    return idOf(token);
  }

  static String idOf(String token) {
    return token.substring(0, Math.min(token.length(), 2 * ID_BYTES));
  }

  /** Compares a token with this share's in constant time. */
  boolean accepts(String other) {
    return MessageDigest.isEqual(
        token.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
  }

  static String documentName(String id) {
    return PREFIX + id;
  }

  String body() {
    Map<String, Object> members = new LinkedHashMap<>();
    if (domains.isEmpty() || wholeDomain().isPresent()) {
      members.put(domains.isEmpty() && password.isEmpty() ? TOKEN_0_3 : TOKEN_0_5, token);
    } else {
      members.put(TOKEN_0_6, token);
      members.put(DOMAINS, String.join(",", new TreeSet<>(domains)));
    }
    password.ifPresent(hash -> members.put("passwordHash", hash.text()));
    switch (subject) {
      case OfLink link -> {
        members.put(SharedCode.DOMAIN, link.domain());
        members.put(SharedCode.CODE, link.code());
        members.put(SharedCode.CREATED, link.created());
        if (!link.owner().isNone()) {
          members.put("owner", link.owner().text());
        }
      }
      case OfTag(TagName tag) -> members.put("tag", tag.text());
      case OfCampaign(String name) -> members.put("utmCampaign", name);
      case OfAllLinks _ -> wholeDomain().ifPresent(name -> members.put(WHOLE_DOMAIN, name));
    }
    if (!presentation.name().isEmpty()) {
      members.put("name", presentation.name());
    }
    if (!presentation.period().isEmpty()) {
      members.put("period", presentation.period());
    }
    members.put("zone", zone.getId());
    members.put("createdAt", created);
    if (!creator.equals(Creator.UNKNOWN)) {
      members.put("createdBy", creator.id);
      members.put("createdByName", creator.name);
    }
    return JsonTree.write(members);
  }

  /** Returns the share in a document's body, or empty if the body is not a valid share. */
  public static Optional<Share> parse(String body) {
    Map<String, String> texts = JsonReader.stringMembers(body);
    String token =
        texts.containsKey(DOMAINS)
            ? texts.getOrDefault(TOKEN_0_6, "")
            : texts.getOrDefault(TOKEN_0_3, texts.getOrDefault(TOKEN_0_5, ""));
    String names = texts.get(texts.containsKey(DOMAINS) ? DOMAINS : WHOLE_DOMAIN);
    try {
      Set<String> domains = names == null ? Set.of() : Set.of(names.split(",", -1));
      Subject subject = subject(texts, domains);
      ZoneId zone = ZoneId.of(texts.getOrDefault("zone", ""));
      Instant created = Instant.parse(texts.getOrDefault("createdAt", ""));
      Creator creator =
          new Creator(texts.getOrDefault("createdBy", ""), texts.getOrDefault("createdByName", ""));
      var presentation =
          new Presentation(texts.getOrDefault("name", ""), texts.getOrDefault("period", ""));
      var password = Optional.ofNullable(texts.get("passwordHash")).map(PasswordHash::new);
      return TOKEN.matcher(token).matches()
          ? Optional.of(
              new Share(token, subject, domains, zone, created, creator, presentation, password))
          : Optional.empty();
    } catch (DateTimeException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Subject subject(Map<String, String> texts, Set<String> domains) {
    String campaign = texts.getOrDefault("utmCampaign", "");
    if (!campaign.isEmpty()) {
      return new OfCampaign(campaign);
    }
    if (!domains.isEmpty() && !texts.containsKey("tag") && !texts.containsKey(SharedCode.CODE)) {
      return new OfAllLinks();
    }
    return TagName.parse(texts.getOrDefault("tag", "")) instanceof TagName.Valid(TagName tag)
        ? new OfTag(tag)
        : new OfLink(
            texts.getOrDefault(SharedCode.DOMAIN, ""),
            texts.getOrDefault(SharedCode.CODE, ""),
            Instant.parse(texts.getOrDefault(SharedCode.CREATED, "")),
            Owner.of(texts.getOrDefault("owner", "")));
  }
}
