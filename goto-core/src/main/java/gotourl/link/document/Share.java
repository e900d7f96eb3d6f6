package gotourl.link.document;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import gotourl.link.PasswordHash;
import gotourl.link.SharedCode;
import gotourl.link.TagName;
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
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Public, read-only access to the click totals of one link, tag, campaign or domain.
 *
 * @param token the secret part of the share's URL, in hexadecimal. It starts with the {@link #id}.
 * @param zone the time zone of the days. It is fixed, because comparing the days of two zones would
 *     reveal the time of a click.
 * @param password the password that readers need in addition to the token
 */
public record Share(
    String token,
    Subject subject,
    ZoneId zone,
    Instant created,
    Creator creator,
    Presentation presentation,
    Optional<PasswordHash> password) {

  static final String PREFIX = SharedCode.PREFIX;

  /**
   * Replaces the member {@code token} in a share with a password or of a domain. Versions up to
   * 0.4.0 do not know these features, and ignore a document without {@code token}.
   */
  private static final String NEWER_TOKEN = "token2";

  private static final int ID_BYTES = 6;
  private static final int SECRET_BYTES = 16;
  private static final Pattern TOKEN =
      Pattern.compile("[0-9a-f]{" + 2 * (ID_BYTES + SECRET_BYTES) + "}");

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

  /**
   * The clicks with one {@code utm_campaign}, on all links that are not private. Its document has
   * neither a tag nor a link, so version 0.3.0 ignores it.
   */
  public record OfCampaign(String name) implements Subject {}

  /** The links of a domain that are not private. It has a name, because imports change numbers. */
  public record OfDomain(String name) implements Subject {}

  /** Returns all shares, newest first, including those whose link has been deleted. */
  public static List<Share> all(DocumentStore documents) {
    return documents.withPrefix(PREFIX).values().stream()
        .flatMap(body -> parse(body).stream())
        .sorted(Comparator.comparing(Share::created).reversed())
        .toList();
  }

  /**
   * The user or API key that created a share.
   *
   * @param id {@code user:ID} or {@code key:NUMBER}
   * @param name the name at that time, which still identifies a deleted user
   */
  public record Creator(String id, String name) {

    /** The creator of a share that version 0.3.0 has saved. */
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
        zone,
        now.truncatedTo(ChronoUnit.MILLIS),
        creator,
        presentation,
        password);
  }

  Share withSubject(Subject other) {
    return new Share(token, other, zone, created, creator, presentation, password);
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
    members.put(password.isPresent() || subject instanceof OfDomain ? NEWER_TOKEN : "token", token);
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
      case OfDomain(String name) -> members.put("wholeDomain", name);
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
    String token = texts.getOrDefault("token", texts.getOrDefault(NEWER_TOKEN, ""));
    try {
      Subject subject = subject(texts);
      ZoneId zone = ZoneId.of(texts.getOrDefault("zone", ""));
      Instant created = Instant.parse(texts.getOrDefault("createdAt", ""));
      Creator creator =
          new Creator(texts.getOrDefault("createdBy", ""), texts.getOrDefault("createdByName", ""));
      var presentation =
          new Presentation(texts.getOrDefault("name", ""), texts.getOrDefault("period", ""));
      var password = Optional.ofNullable(texts.get("passwordHash")).map(PasswordHash::new);
      return TOKEN.matcher(token).matches()
          ? Optional.of(new Share(token, subject, zone, created, creator, presentation, password))
          : Optional.empty();
    } catch (DateTimeException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Subject subject(Map<String, String> texts) {
    String campaign = texts.getOrDefault("utmCampaign", "");
    if (!campaign.isEmpty()) {
      return new OfCampaign(campaign);
    }
    String domain = texts.getOrDefault("wholeDomain", "");
    if (!domain.isEmpty()) {
      return new OfDomain(domain);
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
