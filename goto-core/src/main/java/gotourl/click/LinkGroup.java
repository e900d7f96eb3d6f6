package gotourl.click;

/**
 * The links of a domain or tag, for stores that {@linkplain ClickStore#hasGroups aggregate their
 * clicks}. A click belongs to the groups that its link was in when it was clicked.
 *
 * @param label the unique name under which the group's aggregates are stored
 */
public record LinkGroup(String label) {

  private static final String PRIVATE = "private ";

  public static LinkGroup ofDomain(int number) {
    return new LinkGroup("domain " + number);
  }

  /** Returns the group of the tag with this {@code TagStore.aggregateKey}. */
  public static LinkGroup ofTag(String key) {
    return new LinkGroup("tag " + key);
  }

  /** Returns the group of the clicks with a UTM campaign, which can be on any link. */
  public static LinkGroup ofCampaign(String name) {
    return new LinkGroup("campaign " + name);
  }

  /**
   * Returns the group that gets the clicks on private links instead of this one. Shares must leave
   * those out, and nothing can be subtracted from an aggregate.
   */
  public LinkGroup privatePart() {
    return new LinkGroup(PRIVATE + label);
  }

  public boolean isPrivate() {
    return label.startsWith(PRIVATE);
  }

  public boolean isCampaign() {
    return isOfKind(ofCampaign(""));
  }

  public boolean isTag() {
    return isOfKind(ofTag(""));
  }

  private boolean isOfKind(LinkGroup unnamed) {
    return label.startsWith(unnamed.label, isPrivate() ? PRIVATE.length() : 0);
  }
}
