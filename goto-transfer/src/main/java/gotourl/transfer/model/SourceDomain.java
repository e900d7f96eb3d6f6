package gotourl.transfer.model;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import java.util.HashMap;
import java.util.Map;

/**
 * A domain as an import source describes it.
 *
 * @param name the host name, or {@link DomainKey#DEFAULT_NAME}
 * @param foldsCase whether codes are case-insensitive
 * @param options the values of the options that are set, which have not been validated yet
 */
public record SourceDomain(String name, boolean foldsCase, Map<DomainOption, Object> options) {

  /** Drops the values that mean "unset". An empty file stays, so that the import reports it. */
  public SourceDomain {
    Map<DomainOption, Object> set = new HashMap<>(options);
    set.entrySet()
        .removeIf(option ->
            option.getValue().equals(false)
                || (option.getValue().equals("")
                    && option.getKey().kind() != DomainOption.Kind.FILE));
    options = Map.copyOf(set);
  }

  /** Creates a domain that has only fallback targets, which may be empty. */
  public SourceDomain(
      String name,
      boolean foldsCase,
      String base,
      String unknown,
      String expired,
      boolean expiredIsGone) {
    this(
        name,
        foldsCase,
        Map.of(
            DomainOption.BASE_URL_REDIRECT, base,
            DomainOption.UNKNOWN_REDIRECT, unknown,
            DomainOption.EXPIRED_REDIRECT, expired,
            DomainOption.EXPIRED_STATUS, expiredIsGone));
  }

  public SourceDomain with(DomainOption option, Object value) {
    Map<DomainOption, Object> others = new HashMap<>(options);
    others.put(option, value);
    return new SourceDomain(name, foldsCase, others);
  }
}
