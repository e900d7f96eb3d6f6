package gotourl.link.document;

/** The kinds of documents. Each body is a JSON object whose values are strings. */
public final class Documents {

  private Documents() {}

  /** Returns whether this is a document that Goto could have saved under this name. */
  public static boolean isWellFormed(String name, String body) {
    return UtmTemplate.parse(body)
            .filter(template -> UtmTemplate.documentName(template.name()).equals(name))
            .isPresent()
        || Share.parse(body)
            .filter(share -> Share.documentName(share.id()).equals(name))
            .isPresent()
        || StoredSignatures.isWellFormed(name, body);
  }

  /** Returns whether a document grants access, and must be treated like an API key. */
  public static boolean isSensitive(String name) {
    return !name.startsWith(UtmTemplate.PREFIX);
  }
}
