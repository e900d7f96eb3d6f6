package gotourl.api.link;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.link.Link;
import gotourl.link.service.VersionMatch;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The entity tags (RFC 9110, section 8.8.3) in a conditional request. A link's entity tag is a
 * strong tag that contains its version number.
 *
 * @param any whether the header is {@code *}, which matches any version
 * @param strong the values of the strong tags, without quotes
 * @param weak the values of the weak tags, without quotes
 */
record EntityTags(boolean any, Set<String> strong, Set<String> weak) {

  /**
   * Matches a tag and the separator after it. The pattern is possessive, so it cannot backtrack.
   */
  private static final Pattern TAG =
      Pattern.compile("[ \\t,]*+(W/)?+\"([\\x21\\x23-\\x7E\\x80-\\xFF]*+)\"[ \\t]*+(?:,|$)");

  private static final Pattern REST = Pattern.compile("[ \\t,]*+");

  static String of(Link link) {
    return '"' + Integer.toString(link.version()) + '"';
  }

  static EntityTags parse(String header, String value) throws ApiException {
    if (value.strip().equals("*")) {
      return new EntityTags(true, Set.of(), Set.of());
    }
    Set<String> strong = new HashSet<>();
    Set<String> weak = new HashSet<>();
    Matcher tag = TAG.matcher(value);
    int at = 0;
    while (tag.region(at, value.length()).lookingAt()) {
      (tag.group(1) == null ? strong : weak).add(tag.group(2));
      at = tag.end();
    }
    if (at == 0 || !REST.matcher(value).region(at, value.length()).matches()) {
      throw new ApiException(
          Problem.MALFORMED, header + " must be * or a list of quoted entity tags, such as \"3\".");
    }
    return new EntityTags(false, strong, weak);
  }

  /** Returns the versions that {@code If-Match} allows. Weak tags never match. */
  static VersionMatch ifMatch(ApiRequest call) throws ApiException {
    String header = call.header("If-Match");
    return header.isEmpty() ? VersionMatch.ANY : parse("If-Match", header).versions();
  }

  private VersionMatch versions() {
    if (any) {
      return VersionMatch.ANY;
    }
    Set<Integer> versions = new HashSet<>();
    for (String tag : strong) {
      PositiveInteger.parse(tag).ifPresent(versions::add);
    }
    return VersionMatch.of(versions);
  }

  static boolean ifNoneMatchHas(ApiRequest call, Link link) throws ApiException {
    return ifNoneMatchHas(call, Integer.toString(link.version()));
  }

  /** Returns whether {@code If-None-Match} matches a tag, which is given without its quotes. */
  static boolean ifNoneMatchHas(ApiRequest call, String tag) throws ApiException {
    String header = call.header("If-None-Match");
    if (header.isEmpty()) {
      return false;
    }
    EntityTags tags = parse("If-None-Match", header);
    return tags.any || tags.strong.contains(tag) || tags.weak.contains(tag);
  }
}
