package gotourl.config;

/** Thrown when a setting has an invalid value. The message is printed after the quoted value. */
final class InvalidSettingException extends Exception {

  InvalidSettingException(String message) {
    super(message);
  }
}
