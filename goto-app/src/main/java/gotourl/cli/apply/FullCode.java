package gotourl.cli.apply;

import gotourl.json.JsonTree;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.field.LinkField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A short code with the name of its domain, both as the server stores them. */
record FullCode(String domain, String code) {
  /** Returns the code of a link that the API has returned. */
  static FullCode of(Map<String, @Nullable Object> link) {
    Object domain =
        Objects.requireNonNullElse(link.get(LinkField.DOMAIN.label()), DomainKey.DEFAULT_NAME);
    return new FullCode(domain.toString(), JsonTree.text(link, LinkField.SHORT_CODE.label()));
  }

  /** Returns the codes in a JSON list of this link. */
  List<FullCode> others(@Nullable Object references) {
    return references instanceof List<?> items && !items.isEmpty()
        ? items.stream()
            .map(text -> CodeReference.parse(String.valueOf(text)))
            .map(other -> new FullCode(other.domain().orElse(domain), other.code()))
            .toList()
        : List.of();
  }

  private boolean isInDefaultDomain() {
    return domain.equals(DomainKey.DEFAULT_NAME);
  }

  /** Returns the code as a {@link CodeReference}. */
  String reference() {
    return isInDefaultDomain() ? code : CodeReference.format(domain, code);
  }

  /** Returns a new, mutable JSON object that names this code. */
  Map<String, @Nullable Object> row() {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put(LinkField.SHORT_CODE.label(), code);
    if (!isInDefaultDomain()) {
      row.put(LinkField.DOMAIN.label(), domain);
    }
    return row;
  }

  /** Returns the form that commands accept. */
  @Override
  public String toString() {
    return isInDefaultDomain() ? code : domain + "/" + code;
  }
}
