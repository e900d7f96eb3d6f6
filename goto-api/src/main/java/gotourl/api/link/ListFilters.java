package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.RequestField;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the filters of the link list, for other routes that select links in the same way. */
public record ListFilters(ShortUrls urls) {

  private static final Set<ListParameter> RELEASED_FILTERS =
      EnumSet.complementOf(
          EnumSet.of(
              ListParameter.LIMIT,
              ListParameter.CURSOR,
              ListParameter.ORDER,
              ListParameter.DAYS,
              ListParameter.ZONE,
              ListParameter.TOTAL,
              ListParameter.GROUP_CODES,
              ListParameter.ARCHIVED,
              ListParameter.ANONYMOUS));

  public static final List<RequestField> PARAMETERS =
      filtersAnd(ListParameter.GROUP_CODES, ListParameter.ARCHIVED, ListParameter.ANONYMOUS);

  /** Generated clients take parameters in order, so new ones go last. */
  public static final List<RequestField> WITH_CURSOR =
      filtersAnd(
          ListParameter.CURSOR,
          ListParameter.GROUP_CODES,
          ListParameter.ARCHIVED,
          ListParameter.ANONYMOUS);

  private static List<RequestField> filtersAnd(ListParameter... more) {
    return Stream.<RequestField>concat(RELEASED_FILTERS.stream(), Stream.of(more)).toList();
  }

  /** Returns the filter and the position in the order "newest". */
  public ListRequest read(RoutedCall call) throws ApiException {
    return ListQuery.read(call, urls, new OwnerText(call.access())).request();
  }
}
