package gotourl.http.message;

public interface HeaderLookup {

  /** Returns the values of a header joined by commas, or an empty string. */
  String header(CharSequence name);
}
