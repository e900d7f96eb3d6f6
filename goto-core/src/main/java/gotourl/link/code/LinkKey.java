package gotourl.link.code;

import gotourl.text.Utf16;

/**
 * The key of a link: a domain and a short code. Codes are normalized so that equivalent spellings
 * have the same key. They are in Unicode NFC, and case-folded if the domain is case-insensitive.
 *
 * <p>A code is 1 to {@link #MAX_CODE_BYTES} bytes of UTF-8, in segments separated by {@code /}. It
 * may contain letters, marks, digits and symbols of any script, emoji, and {@code -_.~!$&'()*,;=+}.
 * It must not have an empty, {@code .} or {@code ..} segment, a trailing {@code +} (which requests
 * the link's preview), or a first segment that is reserved for the server.
 */
public final class LinkKey implements Comparable<LinkKey> {

  /** The longest code, in bytes of UTF-8. */
  public static final int MAX_CODE_BYTES = 255;

  private static final long NO_WORD = 0;

  private final int domain;
  private final String code;

  // The cached hash code. Deliberate collisions are harmless because keys are Comparable, so the
  // JDK's maps turn a crowded bucket into a tree.
  private final int hash;

  // The code packed into a long, or NO_WORD if it does not fit. Nearly all codes fit. Comparing two
  // packed codes avoids the cache misses of reading their strings.
  private final long word;

  private LinkKey(DomainKey domain, String code) {
    this(domain.number(), code);
  }

  private LinkKey(int domain, String code) {
    this.domain = domain;
    this.code = code;
    this.hash = code.hashCode() * 31 + domain;
    this.word = word(code);
  }

  /**
   * Packs the code at one byte per char, or returns {@link #NO_WORD} if it does not fit. This is
   * unambiguous because codes contain no NUL.
   */
  private static long word(String code) {
    if (code.length() > Long.BYTES) {
      return NO_WORD;
    }
    long word = 0;
    for (int i = 0; i < code.length(); i++) {
      char c = code.charAt(i);
      if (c > 0xff) {
        return NO_WORD;
      }
      word = word << Byte.SIZE | c;
    }
    return word;
  }

  public sealed interface Parsed {}

  public record Valid(LinkKey key) implements Parsed {}

  public record Invalid(Fault fault) implements Parsed {}

  public enum Fault {
    EMPTY("a short code must not be empty"),
    TOO_LONG("a short code must be at most " + MAX_CODE_BYTES + " bytes long in UTF-8"),
    MALFORMED("a short code must be well-formed Unicode text"),
    CHARACTER(
        "a short code may only contain letters, marks, digits, symbols, emoji, slashes "
            + "and -_.~!$&'()*,;=+"),
    JOINER("a zero-width joiner must be inside a segment, and an emoji tag must follow an emoji"),
    EMPTY_SEGMENT("a short code must not begin or end with / or contain //"),
    DOT_SEGMENT("a short code must not contain a . or .. segment"),
    TRAILING_PLUS("a short code must not end with +"),
    RESERVED("this short code is reserved for the server");

    private final String message;

    Fault(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }

  /** Parses a short code. The caller must have decoded any percent-encoding in {@code text}. */
  public static Parsed parse(DomainKey domain, String text) {
    int length = text.length();
    if (length == 0) {
      return new Invalid(Fault.EMPTY);
    }
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c >= 0x80 || (domain.foldsCase() && c >= 'A' && c <= 'Z')) {
        return parseUnusual(domain, text);
      }
    }
    return validate(domain, text);
  }

  /** Returns whether browsers, apps or crawlers request this path automatically. */
  public static boolean isSiteFile(String path) {
    return CodeRules.isSiteFile(path);
  }

  /** Returns whether this code is a {@linkplain #isSiteFile site file} in any spelling. */
  public boolean resemblesSiteFile() {
    return CodeRules.resemblesSiteFile(code());
  }

  /** Returns whether this path is reserved for the server or a well-known protocol. */
  public static boolean isReserved(String path) {
    return CodeRules.isReserved(path);
  }

  /**
   * Creates a key from a stored code without validating it, so that existing links survive stricter
   * rules. Only storage engines should call this.
   */
  public static LinkKey ofStored(DomainKey domain, String code) {
    return new LinkKey(domain, code);
  }

  /** Returns the key of another stored code in the same domain. */
  public LinkKey withCode(String other) {
    return new LinkKey(new DomainKey(domain, false), other);
  }

  /** Returns the key that a stored {@link CodeReference} in this key's link refers to. */
  public LinkKey resolve(String stored) {
    CodeReference reference = CodeReference.parse(stored);
    return new LinkKey(reference.domain().map(Integer::parseInt).orElse(domain), reference.code());
  }

  /** Returns the stored {@link CodeReference} from this key's link to another key. */
  public String referenceTo(LinkKey other) {
    return other.domain == domain
        ? other.code
        : CodeReference.format(Integer.toString(other.domain), other.code);
  }

  private static Parsed parseUnusual(DomainKey domain, String text) {
    if (text.length() > TextNormalizer.MAX_CHARS) {
      return new Invalid(Fault.TOO_LONG);
    }
    if (!Utf16.isWellFormed(text)) {
      return new Invalid(Fault.MALFORMED);
    }
    String composed = TextNormalizer.compose(text);
    return validate(domain, domain.foldsCase() ? TextNormalizer.fold(composed) : composed);
  }

  private static Parsed validate(DomainKey domain, String code) {
    Fault fault = CodeRules.fault(code);
    return fault == null ? new Valid(new LinkKey(domain, code)) : new Invalid(fault);
  }

  public int domain() {
    return domain;
  }

  /** Returns the code in NFC, case-folded if the domain is case-insensitive. */
  public String code() {
    return code;
  }

  /**
   * Returns the canonical key shared by all codes that differ from this one only in case or emoji
   * variation selectors. Returns this key if it is already canonical.
   */
  public LinkKey similar() {
    String folded = TextNormalizer.similar(code);
    return folded.equals(code) ? this : new LinkKey(domain, folded);
  }

  /** Orders keys by domain, then by the UTF-16 units of the code. */
  @Override
  public int compareTo(LinkKey other) {
    int byDomain = Integer.compare(domain, other.domain);
    return byDomain != 0 ? byDomain : code.compareTo(other.code);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LinkKey key
        && key.word == word
        && key.domain == domain
        && (word != NO_WORD || key.code.equals(code));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return code;
  }
}
