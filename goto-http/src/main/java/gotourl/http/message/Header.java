package gotourl.http.message;

/**
 * A response header. The name is spelled as in HTTP/1 and is converted to lowercase for HTTP/2.
 *
 * @param value the header value, which must be ASCII without control characters
 */
public record Header(String name, String value) {}
