package gotourl.link.url;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.Optional;

/**
 * A set of hosts, each of which includes its subdomains. The set is checked on every redirect, so a
 * check allocates nothing and costs one lookup per label of the target's host.
 *
 * <p>The set is an open-addressing table of 64-bit hashes, so its size does not depend on the
 * length of the names. With a million hosts, the false positive rate is one in 10^13. A name is
 * hashed from its end to its beginning, so that one pass yields the hashes of all its suffixes. The
 * hash has a secret seed, so that nobody can construct a name that passes for an allowed one.
 */
public final class HostSet {

  /**
   * The maximum number of hosts. A full set takes 12 MB. The largest public blocklists have a few
   * hundred thousand hosts.
   */
  public static final int MAX_HOSTS = 1_000_000;

  public static final HostSet NONE = new HostSet(0);

  private static final long EMPTY = 0;
  private static final int MIN_SLOTS = 16;

  /**
   * The maximum number of slots in the hash table. A table of this size can become two-thirds full,
   * whereas smaller tables grow when they are half full.
   */
  private static final int MAX_SLOTS = MAX_HOSTS / 2 * 3;

  /** The hash multiplier, an odd number with well-mixed bits derived from the golden ratio. */
  private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

  private final long seed;
  private long[] slots = new long[MIN_SLOTS];
  private int size;

  /** Creates an empty set, to be filled by {@link #tryAdd} before other threads see it. */
  HostSet() {
    this(new SecureRandom().nextLong());
  }

  private HostSet(long seed) {
    this.seed = seed;
  }

  /** Returns a set of these hosts, of which there must be at most {@link #MAX_HOSTS}. */
  public static HostSet of(Collection<TargetHost> hosts) {
    if (hosts.size() > MAX_HOSTS) {
      throw new IllegalArgumentException(hosts.size() + " hosts exceed the limit of " + MAX_HOSTS);
    }
    HostSet set = new HostSet();
    hosts.forEach(set::tryAdd);
    return set;
  }

  /** Adds a host. Returns false if the host is not in the set yet and the set is full. */
  boolean tryAdd(TargetHost host) {
    long hash = hash(host.name());
    int slot = slot(hash);
    if (slots[slot] != EMPTY) {
      return true;
    }
    if (size == MAX_HOSTS) {
      return false;
    }
    slots[slot] = hash;
    if (2 * ++size > slots.length && slots.length < MAX_SLOTS) {
      grow();
    }
    return true;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[Math.min(2 * old.length, MAX_SLOTS)];
    for (long hash : old) {
      if (hash != EMPTY) {
        slots[slot(hash)] = hash;
      }
    }
  }

  public boolean isEmpty() {
    return size == 0;
  }

  public int size() {
    return size;
  }

  /**
   * Returns whether a target URL is on one of these hosts or their subdomains. The check allocates
   * nothing for URLs that {@link UrlPolicy} has normalized. For any other URL, the host is parsed
   * as a browser would parse it, and an invalid host counts as a match.
   */
  public boolean covers(String target) {
    return size > 0 && matches(target, true);
  }

  /**
   * Returns whether a target URL has a host that is neither one of these nor a subdomain. An
   * invalid host is such a host.
   */
  boolean excludes(String target) {
    return matches(target, false);
  }

  /** Returns whether the target has a host that is invalid, or whose membership is as given. */
  private boolean matches(String target, boolean isMember) {
    int from = authority(target);
    if (from < 0) {
      return false;
    }
    int end = authorityEnd(target, from);
    int host = hostStart(target, from, end);
    int to = hostEnd(target, host, end);
    if (isCanonical(target, host, to)) {
      return has(target, host, to) == isMember;
    }
    try {
      String name = parse(target, host, to);
      return has(name, 0, name.length()) == isMember;
    } catch (InvalidUrlException invalid) {
      return true;
    }
  }

  /** Returns the host that {@link #covers} checks for a target URL, or empty if it has none. */
  public static Optional<TargetHost.Parsed> hostOf(String target) {
    int from = authority(target);
    if (from < 0) {
      return Optional.empty();
    }
    int end = authorityEnd(target, from);
    int host = hostStart(target, from, end);
    int to = hostEnd(target, host, end);
    try {
      String name =
          isCanonical(target, host, to) ? target.substring(host, to) : parse(target, host, to);
      return Optional.of(new TargetHost.Valid(new TargetHost(name)));
    } catch (InvalidUrlException invalid) {
      return Optional.of(new TargetHost.Invalid(invalid.sentence()));
    }
  }

  /** Returns the index at which a browser would start the authority, or -1 if the URL has none. */
  private static int authority(String target) {
    int afterScheme = target.indexOf(':') + 1;
    int at = afterScheme;
    while (at < target.length() && UrlParser.isSlash(target.charAt(at))) {
      at++;
    }
    return at - afterScheme < 2 ? -1 : at;
  }

  private static int authorityEnd(String target, int from) {
    int end = from;
    while (end < target.length() && !endsAuthority(target.charAt(end))) {
      end++;
    }
    return end;
  }

  /** Returns the index after the user name and password of an authority. */
  private static int hostStart(String target, int from, int end) {
    int at = target.lastIndexOf('@', end - 1);
    return at < from ? from : at + 1;
  }

  private static boolean endsAuthority(char c) {
    return UrlParser.isSlash(c) || c == '?' || c == '#';
  }

  /** Returns the index after the host, excluding the port and trailing dots. */
  private static int hostEnd(String target, int from, int end) {
    int to = from;
    boolean brackets = false;
    while (to < end && (brackets || target.charAt(to) != ':')) {
      brackets = target.charAt(to) == '[' || (brackets && target.charAt(to) != ']');
      to++;
    }
    while (to > from && target.charAt(to - 1) == '.') {
      to--;
    }
    return to;
  }

  /**
   * Returns whether the host is already normalized. Returns false if its last label starts with a
   * digit, because such a host might be an IPv4 address in octal or hexadecimal notation.
   */
  private static boolean isCanonical(String text, int from, int to) {
    boolean isLabelStart = true;
    boolean startsByDigit = false;
    for (int i = from; i < to; i++) {
      char c = text.charAt(i);
      boolean isDigit = c >= '0' && c <= '9';
      if (!isDigit && (c < 'a' || c > 'z') && c != '-' && c != '.' && c != '_') {
        return false;
      }
      if (isLabelStart) {
        startsByDigit = isDigit;
      }
      isLabelStart = c == '.';
    }
    return !startsByDigit;
  }

  private static String parse(String text, int from, int to) throws InvalidUrlException {
    return TargetHost.normalize(text.substring(from, to));
  }

  private boolean has(String text, int from, int to) {
    long hash = seed;
    for (int i = to - 1; i >= from; i--) {
      hash = step(hash, text.charAt(i));
      if ((i == from || text.charAt(i - 1) == '.') && slots[slot(hash)] != EMPTY) {
        return true;
      }
    }
    return false;
  }

  private long hash(String name) {
    long hash = seed;
    for (int i = name.length() - 1; i >= 0; i--) {
      hash = step(hash, name.charAt(i));
    }
    return hash;
  }

  /** Adds a character to a hash. The result is never {@link #EMPTY}. */
  private static long step(long hash, char c) {
    long mixed = (hash + c) * FACTOR;
    return mixed == EMPTY ? FACTOR : mixed ^ mixed >>> Integer.SIZE;
  }

  /** Returns the slot of the hash, or the free slot where it would be inserted. */
  private int slot(long hash) {
    int slot = (int) (((hash >>> Integer.SIZE) * slots.length) >>> Integer.SIZE);
    while (slots[slot] != EMPTY && slots[slot] != hash) {
      slot = slot + 1 == slots.length ? 0 : slot + 1;
    }
    return slot;
  }
}
