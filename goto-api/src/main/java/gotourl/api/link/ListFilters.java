package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.RequestField;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import java.util.EnumSet;
import java.util.List;

/** Reads the filters of the link list, for other routes that select links in the same way. */
public record ListFilters(ShortUrls urls) {

  private static final EnumSet<ListParameter> NOT_FILTERS =
      EnumSet.of(
          ListParameter.LIMIT,
          ListParameter.CURSOR,
          ListParameter.ORDER,
          ListParameter.DAYS,
          ListParameter.ZONE,
          ListParameter.TOTAL,
          ListParameter.FIELDS);

  public static final List<RequestField> PARAMETERS =
      List.copyOf(EnumSet.complementOf(NOT_FILTERS));

  public static final RequestField CURSOR = ListParameter.CURSOR;

  /** Returns the filter and the position in the order "newest". */
  public ListRequest read(RoutedCall call) throws ApiException {
    return ListQuery.read(call, urls, new OwnerText(call.access())).request();
  }
}
