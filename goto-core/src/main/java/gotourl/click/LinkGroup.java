package gotourl.click;

/**
 * The links of a domain or tag, for stores that {@linkplain ClickStore#hasGroups aggregate their
 * clicks}. A click belongs to the groups that its link was in when it was clicked.
 *
 * @param label the group's unique name
 */
public record LinkGroup(String label) implements ClickFilter.Links {

  public static LinkGroup ofDomain(int number) {
    return new LinkGroup("domain " + number);
  }

  public static LinkGroup ofTag(String name) {
    return new LinkGroup("tag " + name);
  }

  /** Returns the group of the clicks with a UTM campaign, which can be on any link. */
  public static LinkGroup ofCampaign(String name) {
    return new LinkGroup("campaign " + name);
  }

  public boolean isCampaign() {
    return label.startsWith(ofCampaign("").label);
  }

  public boolean isTag() {
    return label.startsWith(ofTag("").label);
  }

  @Override
  public boolean has(long link) {
    throw new IllegalStateException("a link group has click aggregates but no list of its links");
  }
}
