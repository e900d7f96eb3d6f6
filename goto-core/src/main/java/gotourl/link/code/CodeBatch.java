package gotourl.link.code;

/**
 * The short codes that are about to be looked up, as the bytes of their request paths. They are
 * only a hint, and need not be valid or normalized. Not thread-safe.
 */
public final class CodeBatch {
  /** The longest code that a batch holds. */
  public static final int MAX_CODE_BYTES = 32;

  private final byte[] bytes;
  private final int[] lengths;
  private final int[] domains;
  private int size;

  public CodeBatch(int capacity) {
    this.bytes = new byte[capacity * MAX_CODE_BYTES];
    this.lengths = new int[capacity];
    this.domains = new int[capacity];
  }

  /** Adds a code, unless it is too long or the batch is full. */
  public void add(DomainKey domain, byte[] from, int start, int end) {
    if (end - start <= MAX_CODE_BYTES && size < lengths.length) {
      System.arraycopy(from, start, bytes, start(size), end - start);
      lengths[size] = end - start;
      domains[size++] = domain.number();
    }
  }

  public void clear() {
    size = 0;
  }

  public int size() {
    return size;
  }

  /** Returns the array that holds all codes. */
  public byte[] bytes() {
    return bytes;
  }

  public int start(int index) {
    return index * MAX_CODE_BYTES;
  }

  public int length(int index) {
    return lengths[index];
  }

  public int domain(int index) {
    return domains[index];
  }
}
