package gotourl.http.api;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.link.LinkService;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlPolicy.Refused;
import gotourl.link.url.UrlTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** The JSON fields of a domain, in output order. */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas are stateless.
enum DomainJsonField implements RequestField {
  NAME(
      "name",
      true,
      (json, links, input) ->
          input.name =
              DomainName.parse(ApiTypes.text(json))
                  .orElseThrow(() ->
                      InvalidValueException.value(
                          "must be a host name without a port, using only letters, "
                              + "digits, hyphens and dots")),
      (out, domain) -> out.writeString(domain.name()),
      """
      {"type": "string", "minLength": 1, "description": "The host name in lower case, without a port. International names are in Punycode. The domain DEFAULT serves all other hosts."}
      """),
  CASE_SENSITIVE(
      "caseSensitive",
      true,
      (json, links, input) -> input.caseSensitive = ApiTypes.flag(json, true),
      (out, domain) -> out.writeBoolean(!domain.domain().foldsCase()),
      """
      {"type": ["boolean", "null"], "description": "Whether /AbC and /abc are different links. If null, the setting of the default domain applies."}
      """),
  BASE_URL_REDIRECT(
      "baseUrlRedirect",
      false,
      (json, links, input) -> {
        Optional<String> target = target(json, links);
        input.changeFallbacks(fallbacks -> fallbacks.withBase(target));
      },
      (out, domain) -> out.writeString(domain.fallbacks().base().orElse(null)),
      """
      {"type": ["string", "null"], "maxLength": %s, "description": "The redirect target for the root URL of the domain. If null, visitors are redirected to the form for creating links."}
      """
          .formatted(UrlPolicy.MAX_TARGET_LENGTH)),
  UNKNOWN_REDIRECT(
      "unknownRedirect",
      false,
      DomainJsonField::readUnknown,
      (out, domain) ->
          out.writeString(
              domain
                  .fallbacks()
                  .unknown()
                  .or(() -> domain.options().unknownTemplate().map(UrlTemplate::text))
                  .orElse(null)),
      """
      {"type": ["string", "null"], "maxLength": %s, "description": "The redirect target for unknown short codes. After the host, {path} stands for the requested path, and {1} to {9} for its segments. If null, the server returns 404."}
      """
          .formatted(UrlPolicy.MAX_TARGET_LENGTH)),
  EXPIRED_REDIRECT(
      "expiredRedirect",
      false,
      (json, links, input) -> {
        Optional<String> target = target(json, links);
        input.changeFallbacks(fallbacks -> fallbacks.withExpired(target));
      },
      (out, domain) -> out.writeString(domain.fallbacks().expired().orElse(null)),
      """
      {"type": ["string", "null"], "maxLength": %s, "description": "The redirect target for links that are expired, used up, not yet valid or disabled. If null, they are treated as unknown short codes."}
      """
          .formatted(UrlPolicy.MAX_TARGET_LENGTH)),
  EXPIRED_STATUS(
      "expiredStatus",
      false,
      (json, links, input) -> {
        int status = json == null ? Expired.UNKNOWN : ApiTypes.integer(json);
        if (status != Expired.UNKNOWN && status != Expired.GONE) {
          throw InvalidValueException.value("must be 404 or 410");
        }
        input.changeFallbacks(fallbacks -> fallbacks.withExpiredIsGone(status == Expired.GONE));
      },
      (out, domain) ->
          out.writeNumber(domain.fallbacks().expiredIsGone() ? Expired.GONE : Expired.UNKNOWN),
      """
      {"type": ["integer", "null"], "enum": [404, 410, null], "description": "The status for an expired or used-up link that has no fallback redirect. 410 reveals that the link existed. Null means 404."}
      """),
  IGNORE_SEPARATORS(
      "ignoreSeparators",
      false,
      (json, links, input) -> {
        boolean ignores = ApiTypes.flag(json, false);
        input.changeOptions(options -> options.withIgnoresSeparators(ignores));
      },
      (out, domain) -> out.writeBoolean(domain.options().ignoresSeparators()),
      """
      {"type": ["boolean", "null"], "description": "Whether hyphens and underscores in custom codes are ignored, so that /meeting-notes and /meetingnotes find the same link. Null means false."}
      """),
  PRIVATE(
      "private",
      false,
      (json, links, input) -> {
        boolean isPrivate = ApiTypes.flag(json, false);
        input.changeOptions(options -> options.withPrivate(isPrivate));
      },
      (out, domain) -> out.writeBoolean(domain.isPrivate()),
      """
      {"type": ["boolean", "null"], "description": "Whether only signed-in visitors can follow the links of the domain. Null means false."}
      """),
  APPLE_APP_SITE_ASSOCIATION(AppLinkFile.APPLE, "apple-app-site-association"),
  ASSET_LINKS(AppLinkFile.ANDROID, "assetlinks.json");

  private static final class Expired {
    static final int UNKNOWN = 404;
    static final int GONE = 410;
  }

  static final class Input {

    private String name = "";
    private @Nullable Boolean caseSensitive;
    private UnaryOperator<NamedDomain> change = UnaryOperator.identity();

    private void change(UnaryOperator<NamedDomain> more) {
      UnaryOperator<NamedDomain> before = change;
      change = old -> more.apply(before.apply(old));
    }

    private void changeFallbacks(UnaryOperator<Fallbacks> more) {
      change(domain -> domain.withFallbacks(more.apply(domain.fallbacks())));
    }

    private void changeOptions(UnaryOperator<DomainOptions> more) {
      change(domain -> domain.withOptions(more.apply(domain.options())));
    }

    String name() {
      return name;
    }

    /**
     * Returns whether short codes are case-sensitive, or empty if the request does not specify
     * this.
     */
    Optional<Boolean> caseSensitive() {
      return Optional.ofNullable(caseSensitive);
    }

    /** Returns the domain with the requested fallbacks and options. */
    NamedDomain applyTo(NamedDomain domain) {
      return change.apply(domain);
    }
  }

  private interface Reads {
    void read(@Nullable Object json, LinkService links, Input input) throws InvalidValueException;
  }

  private interface Writes {
    void write(JsonGenerator out, NamedDomain domain);
  }

  private final Spec spec;
  private final boolean isSetOnce;
  private final Reads reads;
  private final Writes writes;

  DomainJsonField(String name, boolean isSetOnce, Reads reads, Writes writes, String schema) {
    this.spec = new Spec(name, schema);
    this.isSetOnce = isSetOnce;
    this.reads = reads;
    this.writes = writes;
  }

  DomainJsonField(AppLinkFile file, String fileName) {
    this(
        file.label(),
        false,
        (json, links, input) -> {
          Optional<String> content = content(file, json);
          input.changeOptions(options -> options.withFile(file, content));
        },
        (out, domain) -> out.writeString(domain.options().file(file).orElse(null)),
        """
        {"type": ["string", "null"], "maxLength": %s, "description": "The content of /.well-known/%s, as a string that contains JSON. If null, the file is not served."}
        """
            .formatted(AppLinkFile.MAX_BYTES, fileName));
  }

  @Override
  public Spec spec() {
    return spec;
  }

  boolean isChangeable() {
    return !isSetOnce;
  }

  @Override
  public boolean isRequired() {
    return this == NAME;
  }

  static Input read(
      Map<String, @Nullable Object> body, LinkService links, boolean isNew, FieldErrors faults)
      throws ApiException {
    Input input = new Input();
    List<DomainJsonField> known = List.of(values());
    RequestField.read(
        body,
        known,
        faults,
        (field, json) -> {
          if (field.isSetOnce && !isNew) {
            throw InvalidValueException.shape("cannot be changed after the domain is created");
          }
          if (json != null || !field.isSetOnce || field.isRequired()) {
            field.reads.read(json, links, input);
          }
        });
    if (isNew) {
      RequestField.requireAll(body, known, faults);
    }
    return input;
  }

  static void write(JsonGenerator out, NamedDomain domain) {
    out.writeStartObject();
    for (DomainJsonField field : values()) {
      out.writeName(field.label());
      field.writes.write(out, domain);
    }
    out.writeEndObject();
  }

  /** Reads either a URL or a template, and clears the other. */
  private static void readUnknown(@Nullable Object json, LinkService links, Input input)
      throws InvalidValueException {
    Optional<UrlTemplate> template =
        json instanceof String text && UrlTemplate.hasPlaceholder(text)
            ? Optional.of(template(text, links))
            : Optional.empty();
    Optional<String> target = template.isPresent() ? Optional.empty() : target(json, links);
    input.changeFallbacks(fallbacks -> fallbacks.withUnknown(target));
    input.changeOptions(options -> options.withUnknownTemplate(template));
  }

  private static UrlTemplate template(String text, LinkService links) throws InvalidValueException {
    return switch (UrlTemplate.parse(text)) {
      case UrlTemplate.Invalid(String reason) -> throw InvalidValueException.value(reason);
      case UrlTemplate.Valid(UrlTemplate template) -> {
        var _ = target(template.directory(), links);
        yield template;
      }
    };
  }

  private static Optional<String> content(AppLinkFile file, @Nullable Object json)
      throws InvalidValueException {
    if (json == null) {
      return Optional.empty();
    }
    if (!(json instanceof String content)) {
      throw InvalidValueException.shape("must be a string that contains the file's JSON");
    }
    Optional<String> violation = file.violation(content);
    if (violation.isPresent()) {
      throw InvalidValueException.value(violation.get());
    }
    return Optional.of(content);
  }

  private static Optional<String> target(@Nullable Object json, LinkService links)
      throws InvalidValueException {
    if (json == null) {
      return Optional.empty();
    }
    String text = ApiTypes.text(json);
    if (UrlTemplate.hasPlaceholder(text)) {
      throw InvalidValueException.value(
          "cannot have placeholders, which only unknownRedirect supports; use %7B and %7D for"
              + " literal braces");
    }
    return switch (links.check(text)) {
      case Accepted(String target) -> Optional.of(target);
      case Refused refused -> throw FieldValidation.refused(refused);
    };
  }
}
