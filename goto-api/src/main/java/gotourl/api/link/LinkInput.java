package gotourl.api.link;

import gotourl.link.ExternalId;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.Tags;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkEdit;
import gotourl.owner.Owner;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The fields of a link in a request body, as {@link LinkJson} parses them. */
final class LinkInput {

  @Nullable String target;
  @Nullable String code;
  Optional<Boolean> redirectsOldCode = Optional.empty();
  Optional<List<String>> aliases = Optional.empty();
  OptionalInt codeLength = OptionalInt.empty();
  @Nullable String codePrefix;

  /** The new password, which is hashed after all fields have been read. */
  @Nullable String password;

  /** The new owner, or {@code null} if the request does not name one. */
  @Nullable Owner owner;

  /** The domain, or {@code null} for the default domain. */
  @Nullable DomainKey domain;

  /** The domain that an edit moves the link to, or {@code null} to keep it. */
  @Nullable DomainKey newDomain;

  /** The domain of the short URL, if the client sent a short URL instead of a code. */
  @Nullable NamedDomain domainOfCode;

  private UnaryOperator<LinkSettings> settingsChange = UnaryOperator.identity();
  private UnaryOperator<LinkMetadata> metadataChange = UnaryOperator.identity();

  void changeSettings(UnaryOperator<LinkSettings> change) {
    UnaryOperator<LinkSettings> before = settingsChange;
    settingsChange = old -> change.apply(before.apply(old));
  }

  void changeMetadata(UnaryOperator<LinkMetadata> change) {
    UnaryOperator<LinkMetadata> before = metadataChange;
    metadataChange = old -> change.apply(before.apply(old));
  }

  /** Returns the format of the short code that is generated if the client has not chosen one. */
  CodeFormat format() {
    return new CodeFormat(codeLength, codePrefix == null ? "" : codePrefix);
  }

  Tags tags() {
    return metadataChange.apply(LinkMetadata.EMPTY).tags();
  }

  Optional<ExternalId> externalId(DomainKey in) {
    return ExternalId.of(in.number(), metadataChange.apply(LinkMetadata.EMPTY));
  }

  /** Returns whether a new link would expire before it becomes valid. */
  boolean endsBeforeItBegins() {
    return settingsChange.apply(LinkSettings.NONE).endsBeforeItBegins();
  }

  /** Returns whether a new link would take paths although its code has too many segments. */
  boolean isTooDeepForPaths() {
    return settingsChange
        .apply(LinkSettings.NONE)
        .isTooDeepForPaths(code == null ? format().prefix() : code);
  }

  private LinkMetadata metadata(LinkMetadata old) {
    LinkMetadata changed = metadataChange.apply(old);
    return owner == null ? changed : changed.withOwner(owner);
  }

  LinkContent content(int author) {
    String url = Objects.requireNonNull(target, "the target is missing although validation passed");
    return new LinkContent(
        url, settingsChange.apply(LinkSettings.NONE), metadata(LinkMetadata.EMPTY), author);
  }

  boolean changesKey() {
    return code != null || newDomain != null;
  }

  LinkEdit edit(int author) {
    var key =
        new LinkEdit.NewCode(
            Optional.ofNullable(code),
            Optional.ofNullable(newDomain),
            redirectsOldCode.orElse(true));
    return new LinkEdit(Optional.ofNullable(target), settingsChange, this::metadata, author)
        .withAliases(aliases)
        .withCode(changesKey() ? Optional.of(key) : Optional.empty());
  }
}
