package gotourl.visitor;

/**
 * The properties of a user agent that are recorded in statistics. The strings come from fixed sets,
 * and are empty if there was no user agent.
 *
 * @param browser the {@link Browser} or {@link BrowserName}, such as {@code chrome} or {@code
 *     instagram}
 * @param system the {@link Device} name, such as {@code android}
 * @param device {@code mobile}, {@code tablet}, {@code desktop} or {@code other}
 * @param isBot whether it is a crawler, preview fetcher or tool. Every browser sends a user agent,
 *     so a request without one is a bot.
 */
public record UserAgent(String browser, String system, String device, boolean isBot) {

  private static final UserAgent NONE = new UserAgent("", "", "", true);

  /** Parses the first {@value Visitor#MAX_USER_AGENT_CHARS} characters of a User-Agent header. */
  public static UserAgent of(String text) {
    return of(text, ClientHints.NONE);
  }

  /** Parses a User-Agent header and the client hints of the same request. */
  public static UserAgent of(String text, ClientHints hints) {
    if (text.isEmpty()) {
      return NONE;
    }
    String userAgent = Visitor.truncated(text);
    Device system = system(userAgent, hints);
    return new UserAgent(
        BrowserName.labelOf(userAgent, hints),
        system.label(),
        FormFactor.of(userAgent, system, hints).label(),
        hints.isHeadless() || Bots.isBot(userAgent));
  }

  /** Corrects {@link Device#of}, which cannot change because stored redirect rules depend on it. */
  private static Device system(String userAgent, ClientHints hints) {
    Device hinted = hints.system();
    if (hinted != null) {
      return hinted;
    }
    Device system = Device.of(userAgent);
    // The names of some Android devices, such as "HiPad", contain the name of an Apple device.
    boolean isAndroid =
        system == Device.IOS && userAgent.contains("Android") && !userAgent.contains("(iP");
    return isAndroid ? Device.ANDROID : system;
  }
}
