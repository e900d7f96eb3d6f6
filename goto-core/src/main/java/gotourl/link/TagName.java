package gotourl.link;

import gotourl.link.code.TextNormalizer;
import gotourl.text.Utf16;
import java.util.Comparator;

/**
 * The name of a tag. Two names are equal if they differ only in case or Unicode composition. A tag
 * keeps the spelling that it was created with.
 */
public final class TagName {

  public static final int MAX_CHARS = 100;

  /** Orders names alphabetically, ignoring case. */
  public static final Comparator<TagName> ORDER = Comparator.comparing(name -> name.folded);

  /** The separator in lists of tags, which is therefore not allowed in a name. */
  private static final char SEPARATOR = ',';

  private final String text;
  private final String folded;

  private TagName(String composed) {
    this.text = composed;
    this.folded = TextNormalizer.fold(composed);
  }

  public sealed interface Parsed {}

  public record Valid(TagName name) implements Parsed {}

  public record Invalid(Fault fault) implements Parsed {}

  public enum Fault {
    EMPTY("must not be empty"),
    TOO_LONG("must be at most " + MAX_CHARS + " characters long"),
    COMMA("must not contain a comma, because commas separate tags"),
    CONTROL("must not contain line breaks or control characters"),
    MALFORMED("must be well-formed Unicode text");

    private final String message;

    Fault(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }

  /** Parses a name. Surrounding white space is removed. */
  public static Parsed parse(String given) {
    String text = given.strip();
    if (text.isEmpty()) {
      return new Invalid(Fault.EMPTY);
    }
    if (LinkMetadata.length(text) > MAX_CHARS) {
      return new Invalid(Fault.TOO_LONG);
    }
    if (!Utf16.isWellFormed(text)) {
      return new Invalid(Fault.MALFORMED);
    }
    if (text.indexOf(SEPARATOR) >= 0) {
      return new Invalid(Fault.COMMA);
    }
    if (text.codePoints().anyMatch(TagName::isControl)) {
      return new Invalid(Fault.CONTROL);
    }
    String composed = TextNormalizer.compose(text);
    return LinkMetadata.length(composed) > MAX_CHARS
        ? new Invalid(Fault.TOO_LONG)
        : new Valid(new TagName(composed));
  }

  /** Creates a name from stored text without validating it. */
  public static TagName ofStored(String text) {
    return new TagName(text);
  }

  private static boolean isControl(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
      default -> false;
    };
  }

  public String text() {
    return text;
  }

  /** Returns the normalized form, which all spellings of the name share. */
  public String folded() {
    return folded;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TagName name && name.folded.equals(folded);
  }

  @Override
  public int hashCode() {
    return folded.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
