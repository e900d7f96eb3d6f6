package gotourl.link;

/** A warning with a code that never changes. The message is ASCII without quotation marks. */
public record Warning(String code, String message) {}
