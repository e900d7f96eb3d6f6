package gotourl.cli.apply;

import gotourl.cli.client.ApiClient;
import gotourl.link.code.DomainKey;
import gotourl.link.field.LinkField;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A short code with the name of its domain, both as the server stores them. */
record FullCode(String domain, String code) {
  boolean isInDefaultDomain() {
    return domain.equals(DomainKey.DEFAULT_NAME);
  }

  /** Returns the API path of the link or a subresource. It ends with a query parameter. */
  String path(String below) {
    return ApiClient.link(code) + below + "?domain=" + ApiClient.segment(domain);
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
