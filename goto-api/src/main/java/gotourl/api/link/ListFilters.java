package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.RequestField;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import java.util.ArrayList;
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
          ListParameter.TOTAL);

  public static final List<RequestField> PARAMETERS =
      List.copyOf(EnumSet.complementOf(NOT_FILTERS));

  public static final List<RequestField> WITH_CURSOR = withCursor();

  /** Generated clients take parameters in order, so the cursor keeps its released position. */
  private static List<RequestField> withCursor() {
    List<RequestField> parameters = new ArrayList<>(PARAMETERS);
    parameters.add(parameters.indexOf(ListParameter.GROUP_CODES), ListParameter.CURSOR);
    return List.copyOf(parameters);
  }

  /** Returns the filter and the position in the order "newest". */
  public ListRequest read(RoutedCall call) throws ApiException {
    return ListQuery.read(call, urls, new OwnerText(call.access())).request();
  }
}
