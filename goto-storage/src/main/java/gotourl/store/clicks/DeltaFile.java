package gotourl.store.clicks;

/**
 * A delta file, which holds clicks that have not been merged into the monthly files yet.
 *
 * @param from the position of its first click
 * @param to the position after its last click
 */
record DeltaFile(long from, long to) {

  private static final String NAME = "%019d-%019d" + ClickDirectories.SUFFIX;

  static DeltaFile of(String name) {
    String[] ends = name.replace(ClickDirectories.SUFFIX, "").split("-", 2);
    return new DeltaFile(Long.parseLong(ends[0]), Long.parseLong(ends[1]));
  }

  String name() {
    return NAME.formatted(from, to);
  }
}
