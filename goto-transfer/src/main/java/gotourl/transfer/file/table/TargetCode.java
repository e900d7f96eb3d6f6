package gotourl.transfer.file.table;

import gotourl.crypto.Sha256;

/**
 * Generates short codes for lists that have none. Each code is derived from its target, so
 * importing the same list again changes nothing.
 */
final class TargetCode {

  /** The code length. The chance of a collision among a million links is about 1 in 27,000. */
  private static final int LENGTH = 9;

  private static final String DIGITS =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  private TargetCode() {}

  static String of(String target) {
    if (target.isEmpty()) {
      return "";
    }
    long number = Sha256.prefixOf(target);
    StringBuilder code = new StringBuilder(LENGTH);
    for (int i = 0; i < LENGTH; i++) {
      code.append(DIGITS.charAt((int) Long.remainderUnsigned(number, DIGITS.length())));
      number = Long.divideUnsigned(number, DIGITS.length());
    }
    return code.toString();
  }
}
