package gotourl.api.link;

import gotourl.link.LinkContent;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.service.LinkEdit;
import gotourl.owner.Owner;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The fields of a link in a request body, as {@link LinkJson} parses them. */
final class LinkInput {

  /** The stored fields that the request sets. */
  LinkPatch patch = LinkPatch.NONE;

  @Nullable String code;
  Optional<Boolean> redirectsOldCode = Optional.empty();
  OptionalInt codeLength = OptionalInt.empty();
  @Nullable String codePrefix;

  /** The new password, which is hashed after all fields have been read. */
  @Nullable String password;

  /** The owner that the request names, or {@code null}. */
  @Nullable Owner owner;

  /** The domain, or {@code null} for the default domain. */
  @Nullable DomainKey domain;

  /** The domain that an edit moves the link to, or {@code null} to keep it. */
  @Nullable DomainKey newDomain;

  /** The domain of the short URL, if the client sent a short URL instead of a code. */
  @Nullable NamedDomain domainOfCode;

  /** What a new link consists of. It is known after all fields have been read. */
  LinkContent draft = LinkContent.to("");

  void set(LinkField field, @Nullable Object value) {
    patch = patch.with(field, field.normalize(value));
  }

  /** Returns the format of the short code that is generated if the client has not chosen one. */
  CodeFormat format() {
    return new CodeFormat(codeLength, codePrefix == null ? "" : codePrefix);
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
    return new LinkEdit(patch, author).withCode(changesKey() ? Optional.of(key) : Optional.empty());
  }
}
