package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.Problem;
import gotourl.json.InvalidValueException;
import gotourl.link.Link;
import gotourl.link.LinkContent.Url;
import gotourl.link.PasswordHash;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.service.Passwords;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates each link field as the request body is read, so that all errors are reported at once.
 *
 * @param edited the link that the request edits, or null if it edits none
 */
record FieldValidation(CallerAccess access, Passwords passwords, @Nullable LinkKey edited) {

  FieldValidation(CallerAccess access, Passwords passwords) {
    this(access, passwords, null);
  }

  DomainKey domain(String name) throws InvalidValueException {
    return access
        .findDomain(name)
        .map(NamedDomain::domain)
        .orElseThrow(() ->
            InvalidValueException.value(
                "\"%s\" is not one of your domains; ask an admin to add it or to grant access"
                    .formatted(name)));
  }

  /** The retry delay: about as long as {@link Passwords} takes to drain a full hashing queue. */
  private static final int BUSY_RETRY_SECONDS = 4;

  String target(String url) throws InvalidValueException {
    return accepted(check(url, link -> link.target().equals(url)));
  }

  void template(UrlTemplate template) throws InvalidValueException {
    var _ =
        accepted(
            check(
                template.directory(),
                link ->
                    link.settings()
                        .template()
                        .map(UrlTemplate::text)
                        .equals(Optional.of(template.text()))));
  }

  /**
   * Checks a URL, but accepts one that the edit only repeats. Clients send whole links back, and an
   * imported link may point to another short link, which is not allowed for a new one.
   */
  private UrlPolicy.Checked check(String url, Predicate<Link> isUnchanged) {
    UrlPolicy.Checked checked = access.links().check(url);
    boolean isRepeated = checked instanceof UrlPolicy.Refused && editedLinkMatches(isUnchanged);
    return isRepeated ? new UrlPolicy.Accepted(url) : checked;
  }

  private boolean editedLinkMatches(Predicate<Link> test) {
    return editedLink().filter(test).isPresent();
  }

  private Optional<Link> editedLink() {
    return Optional.ofNullable(edited).flatMap(access.links()::findUncached);
  }

  private static String accepted(UrlPolicy.Checked checked) throws InvalidValueException {
    return switch (checked) {
      case UrlPolicy.Accepted(String target) -> target;
      case UrlPolicy.Refused refused -> throw ApiTypes.refused(refused);
    };
  }

  Tags tags(Tags tags) throws InvalidValueException {
    if (!access.allowance().permits(access.links().tags(), tags)) {
      throw InvalidValueException.value(
          "must have only existing tags, because the server has no room for new ones");
    }
    return tags;
  }

  Rules.Parsed rules(List<RuleText> texts) {
    return RulesReader.parse(
        texts,
        this::checkOtherTarget,
        condition -> editedLinkMatches(link -> link.settings().rules().contains(condition)));
  }

  String expiredUrl(String url) throws InvalidValueException {
    return accepted(checkOtherTarget(url));
  }

  private UrlPolicy.Checked checkOtherTarget(String url) {
    return check(
        url,
        link ->
            link.content().urls().stream()
                .filter(each -> each.kind() == Url.Kind.RULE || each.kind() == Url.Kind.EXPIRED)
                .anyMatch(each -> each.text().equals(url)));
  }

  static String password(String password) throws InvalidValueException {
    if (!PasswordHash.isPassword(password)) {
      throw InvalidValueException.value(
          "must be 1 to " + PasswordHash.MAX_PASSWORD_CHARS + " characters long",
          "invalid-length",
          Integer.toString(PasswordHash.MAX_PASSWORD_CHARS));
    }
    return password;
  }

  /**
   * Hashes a valid password. Blocks, because hashing is slow. An edit that repeats the link's
   * password keeps its hash, and so changes nothing. It hashes the password anyway, so that its
   * duration does not confirm a guess.
   */
  PasswordHash hash(String password) throws ApiException {
    PasswordHash fresh = hashAnew(password);
    PasswordHash stored = editedLink().flatMap(link -> link.settings().password()).orElse(null);
    return stored != null && matches(stored, password) ? stored : fresh;
  }

  PasswordHash hashAnew(String password) throws ApiException {
    return await(passwords.hash(password).orElseThrow(FieldValidation::busy));
  }

  boolean matches(PasswordHash hash, String password) throws ApiException {
    return await(passwords.check(hash, password).orElseThrow(FieldValidation::busy));
  }

  private static ApiException busy() {
    return new ApiException(
        Problem.later(
            Problem.BUSY,
            "Too many passwords are waiting to be hashed. Try again in a moment.",
            BUSY_RETRY_SECONDS));
  }

  /** Reads the short code of a link, which may also be given as a full short URL. */
  void code(String text, LinkInput input) throws InvalidValueException {
    LinkReference reference = access.links().reference(text);
    // A value without a scheme or port is treated as a short code, even if it starts with this
    // server's host name.
    Optional<NamedDomain> domain =
        reference.isUrl() ? access.links().domainOf(reference) : Optional.empty();
    if (domain.isEmpty() && reference.isUrl()) {
      throw InvalidValueException.value(
          "is not a short URL of this server", "foreign-short-url", "");
    }
    String code = domain.isPresent() ? reference.code() : reference.newCode();
    checkCode(code);
    input.code = code;
    input.domainOfCode = domain.orElse(null);
  }

  void checkCode(String code) throws InvalidValueException {
    if (LinkKey.parse(access.links().domain(), code)
        instanceof LinkKey.Invalid(LinkKey.Fault fault)) {
      throw fault == LinkKey.Fault.CHARACTER ? invalidCharacter(code) : refused(fault);
    }
  }

  /** Sets the domain of a link whose code was given as a short URL. */
  void domainOfCode(LinkInput input) throws InvalidValueException {
    NamedDomain named = input.domainOfCode;
    if (named == null) {
      return;
    }
    DomainKey stated = input.newDomain != null ? input.newDomain : input.domain;
    if (stated != null && !stated.equals(named.domain())) {
      LinkField field = input.newDomain != null ? LinkField.NEW_DOMAIN : LinkField.DOMAIN;
      throw InvalidValueException.value(
          "is a short URL whose domain does not match the \"" + field.label() + "\" field",
          "foreign-short-url",
          "");
    }
    if (!named.isDefault()) {
      input.domain = domain(named.name());
    }
  }

  void format(LinkInput input) throws InvalidValueException {
    var fault = access.formatFault(input.format());
    if (fault.isPresent()) {
      throw refused(fault.get());
    }
  }

  static InvalidValueException refused(LinkKey.Fault fault) {
    String code =
        switch (fault) {
          case EMPTY -> "empty-code";
          case TOO_LONG -> "code-too-long";
          case MALFORMED, CHARACTER, JOINER -> "invalid-character";
          case EMPTY_SEGMENT, DOT_SEGMENT -> "invalid-segment";
          case TRAILING_PLUS -> "trailing-plus";
          case RESERVED -> "reserved-code";
        };
    return InvalidValueException.value("is not allowed: " + fault.message(), code, "");
  }

  /** Returns an error that names the first character of {@code code} that is not allowed. */
  private InvalidValueException invalidCharacter(String code) {
    LinkKey.Invalid invalid = new LinkKey.Invalid(LinkKey.Fault.CHARACTER);
    return code.codePoints()
        .mapToObj(Character::toString)
        .filter(character -> LinkKey.parse(access.links().domain(), character).equals(invalid))
        .findFirst()
        .map(character ->
            InvalidValueException.value(
                "is not allowed: "
                    + invalid.fault().message()
                    + ", but this one contains "
                    + describe(character),
                "invalid-character",
                character))
        .orElseGet(() -> refused(invalid.fault()));
  }

  private static String describe(String character) {
    int codePoint = character.codePointAt(0);
    if (codePoint == ' ') {
      return "a space (use a hyphen instead)";
    }
    return codePoint > ' ' && codePoint < 0x7f
        ? '"' + character + '"'
        : "U+%04X".formatted(codePoint);
  }
}
