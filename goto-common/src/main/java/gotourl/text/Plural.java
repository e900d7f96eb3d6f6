package gotourl.text;

/** Formats a count with its noun, as in "1 link" and "2 links". */
public final class Plural {

  private Plural() {}

  /** Formats a count with a noun whose plural adds an "s". */
  public static String of(long count, String noun) {
    return of(count, noun, noun + "s");
  }

  public static String of(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
