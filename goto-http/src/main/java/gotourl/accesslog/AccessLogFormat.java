package gotourl.accesslog;

import gotourl.accesslog.RequestRing.Entry;

/**
 * The formats of the access log. Regardless of what a client sends, each request produces exactly
 * one line of printable ASCII, and no value can break out of its field.
 */
public enum AccessLogFormat {
  /**
   * The combined format of Apache and nginx. The first field, the client's address, is always "-".
   */
  COMBINED {
    @Override
    Lines open() {
      return new CombinedFormat();
    }
  },
  JSON {
    @Override
    Lines open() {
      return new JsonFormat();
    }
  };

  /** Formats requests as lines. Not thread-safe. */
  interface Lines {
    void append(Entry entry, StringBuilder out);
  }

  abstract Lines open();
}
